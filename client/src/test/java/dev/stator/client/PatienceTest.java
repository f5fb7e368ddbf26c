package dev.stator.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests for how long {@link Attempts} go on, by a clock of the test. */
class PatienceTest {
    private static final long SECOND = 1_000_000_000;
    private static final Attempt REFUSED = new Attempt.NotSent("refused");

    private final List<String> warnings = new ArrayList<>();
    private Outage outage = new Outage(new Patience(Duration.ofMinutes(1), warnings::add));
    private long now;

    @Test
    void outageIsReportedOnceAndEndsAllOperationsAfterThePatience() {
        failUntilGivenUp(attempts(), REFUSED);
        assertThat(now).isBetween(60 * SECOND, 69 * SECOND);
        long first = now;

        failUntilGivenUp(attempts(), REFUSED);

        assertThat(now - first).as("the time of an operation that was queued").isLessThan(5 * SECOND);
        assertThat(warnings).containsExactly("the store is unavailable, retrying: refused");
    }

    @Test
    void outageLongAgoCostsNoPatience() {
        failUntilGivenUp(attempts(), REFUSED);
        now = 1_000 * SECOND;

        failUntilGivenUp(attempts(), REFUSED);

        assertThat(now).isGreaterThanOrEqualTo(1_060 * SECOND);
        assertThat(warnings).hasSize(2);
    }

    @Test
    void rateLimitIsReportedAtOnceAndObeyed() {
        Attempts attempts = attempts();

        assertThat(attempts.after(limit("30"), now)).isEqualTo(new Verdict.TryAgain(30 * SECOND));
        assertThat(warnings).singleElement().asString().contains("status 429", "retry after 30 s");
        now = 30 * SECOND;
        assertThat(failUntilGivenUp(attempts, limit("30"))).isEqualTo(2);
    }

    @Test
    void pauseBeyondThePatienceIsNotWaitedFor() {
        assertThat(attempts().after(limit("3600"), now)).isInstanceOf(Verdict.GiveUp.class);
    }

    @Test
    void onlyARateLimitIsOutlastedForAsLongAsOtherKeysAreServed() {
        Attempts paced = attempts();
        Attempts failing = attempts();
        paced.after(limit("10"), now);
        failing.after(REFUSED, now);
        now = 100 * SECOND;
        outage.served(now);

        assertThat(paced.after(limit("10"), now)).isInstanceOf(Verdict.TryAgain.class);
        assertThat(failing.after(REFUSED, now)).isInstanceOf(Verdict.GiveUp.class);
    }

    @Test
    void fullDisksGetAQuarterOfThePatience() {
        failUntilGivenUp(attempts(), new Attempt.Answered(answer(507, "")));

        assertThat(now).isBetween(15 * SECOND, 19 * SECOND);
    }

    @Test
    void foreignPageIsAnOutageOnlyAfterANodeHasAnswered() {
        Attempt page = new Attempt.Answered(answer(200, "").withFlaw("no node"));
        assertThat(failUntilGivenUp(attempts(), page)).isEqualTo(1);
        attempts().after(new Attempt.Answered(answer(204, "")), now);

        failUntilGivenUp(attempts(), page);

        assertThat(now).isGreaterThanOrEqualTo(60 * SECOND);
    }

    @Test
    void nodeIsNotAskedAgainBeforeItsRetryAfter() {
        outage = new Outage(Patience.NONE);

        assertThat(failUntilGivenUp(attempts(), new Attempt.Answered(answer(503, "1"))))
                .isEqualTo(5);
    }

    @Test
    void dateCountsByTheClockOfTheServer() {
        assertThat(RetryAfter.seconds(answer(503, "Thu, 01 Jan 2026 00:00:07 GMT")))
                .isEqualTo(7);
        for (String none : List.of("Wed, 31 Dec 2025 00:00:00 GMT", "soon", "-1", "")) {
            assertThat(RetryAfter.seconds(answer(503, none))).isZero();
        }
    }

    /** Returns the number of attempts. */
    private int failUntilGivenUp(Attempts attempts, Attempt attempt) {
        int made = 1;
        while (attempts.after(attempt, now) instanceof Verdict.TryAgain again) {
            now += again.delayNanos();
            made++;
        }
        return made;
    }

    private Attempts attempts() {
        return new Attempts(now, 5 * SECOND, 1, new RetryBudget(), new SplittableRandom(7), outage);
    }

    private static Attempt limit(String pause) {
        return new Attempt.Answered(answer(429, pause).withFlaw("no node"));
    }

    private static Answer answer(int status, String pause) {
        DefaultHttpHeaders headers = new DefaultHttpHeaders();
        headers.set("retry-after", pause).set("date", "Thu, 01 Jan 2026 00:00:00 GMT");
        return new Answer(status, headers, "".getBytes(UTF_8));
    }
}
