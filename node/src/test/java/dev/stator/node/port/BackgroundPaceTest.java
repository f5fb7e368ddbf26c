package dev.stator.node.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.system.AdaptiveBudget;
import org.junit.jupiter.api.Test;

/** A job that takes whatever it gets, beside 1,000 requests a second whose latency depends on the job's rate. */
class BackgroundPaceTest {
    private static final long MILLIS = 1_000_000;
    private static final long MIB = 1 << 20;

    private final ManualTime time = new ManualTime();
    private long bytes;

    @Test
    void workIsNotLimitedWithoutUsers() {
        BackgroundPace pace = pace(50);

        pace.next(1, 1L << 30, () -> bytes++);
        time.passMillis(0);

        assertThat(bytes).isEqualTo(1);
        assertThat(pace.page(4096)).isEqualTo(new Storage.PageLimit(4096, 1 << 20));
    }

    @Test
    void workStaysBelowTheRateThatUsersNotice() {
        assertThat(bytesPerSecond(pace(50), 4 * MILLIS, 20 * MILLIS)).isBetween(4 * MIB, 10 * MIB);
    }

    @Test
    void higherTargetLetsWorkRunFaster() {
        assertThat(bytesPerSecond(pace(500), 4 * MILLIS, 20 * MILLIS)).isGreaterThan(30 * MIB);
    }

    @Test
    void targetThatIsRaisedLaterLetsWorkRunFaster() {
        AdaptiveBudget budget = new AdaptiveBudget(time, 1, 50);
        BackgroundPace pace = new BackgroundPace(time, budget);

        budget.target(500);

        assertThat(bytesPerSecond(pace, 4 * MILLIS, 20 * MILLIS)).isGreaterThan(30 * MIB);
    }

    @Test
    void workSlowsDownAboveTheTargetAndNeverStops() {
        assertThat(bytesPerSecond(pace(50), 80 * MILLIS, 80 * MILLIS)).isBetween(MIB * 9 / 10, MIB * 11 / 10);
    }

    @Test
    void moveWorksHalfOfTheTimeWhileAllRequestsAreSlow() {
        assertThat(movedPerSecond(pace(50), 80 * MILLIS)).isBetween(49 * MIB, 51 * MIB);
    }

    @Test
    void moveWorksASixteenthOfTheTimeUntilRequestsAreNoLongerVerySlow() {
        BackgroundPace pace = pace(50);
        serve(pace, 1, 600 * MILLIS, 600 * MILLIS);
        move(pace);

        serve(pace, 16, 600 * MILLIS, 600 * MILLIS);
        assertThat(bytes).isBetween(99 * MIB, 101 * MIB);

        serve(pace, 3, 80 * MILLIS, 80 * MILLIS);
        bytes = 0;
        serve(pace, 10, 80 * MILLIS, 80 * MILLIS);
        assertThat(bytes / 10).isBetween(49 * MIB, 51 * MIB);
    }

    @Test
    void higherTargetLetsAMoveWorkHalfOfTheTimeBesideVerySlowRequests() {
        assertThat(movedPerSecond(pace(500), 600 * MILLIS)).isBetween(49 * MIB, 51 * MIB);
    }

    @Test
    void moveDoesNotPauseWhileRequestsAreFast() {
        assertThat(movedPerSecond(pace(50), 4 * MILLIS)).isBetween(99 * MIB, 101 * MIB);
    }

    @Test
    void moveLeavesTheBudgetToOtherWork() {
        BackgroundPace pace = pace(50);
        serve(pace, 1, 80 * MILLIS, 80 * MILLIS);
        pace.nextOfMove(1, 1L << 30, 0, () -> {});

        pace.next(1, 1, () -> bytes++);
        time.passMillis(1);

        assertThat(bytes).isEqualTo(1);
    }

    private long movedPerSecond(BackgroundPace pace, long latencyNanos) {
        serve(pace, 1, latencyNanos, latencyNanos);
        move(pace);
        serve(pace, 10, latencyNanos, latencyNanos);
        return bytes / 10;
    }

    /** Moves 1 MiB in each step of 10 ms. */
    private void move(BackgroundPace pace) {
        time.after(10, () -> {
            bytes += MIB;
            pace.nextOfMove(1, MIB, 10 * MILLIS, () -> move(pace));
        });
    }

    @Test
    void limitEndsASecondAfterTheLastRequest() {
        BackgroundPace pace = pace(50);
        pace.served(MILLIS, time.monotonic().nanos());
        assertThat(pace.hasClients()).isTrue();

        time.passMillis(1_001);

        assertThat(pace.hasClients()).isFalse();
    }

    @Test
    void overloadLastsTenSecondsWhileNoRequestEnds() {
        BackgroundPace pace = pace(50);
        serve(pace, 1, 600 * MILLIS, 600 * MILLIS);
        move(pace);

        time.passMillis(9_600);
        assertThat(bytes).isBetween(59 * MIB, 61 * MIB);
        assertThat(pace.movePage(4096).bytesMax()).isEqualTo(256 << 10);
        assertThat(pace.page(4096).bytesMax()).isEqualTo(32 << 10);

        time.passMillis(600);
        bytes = 0;
        time.passMillis(1_000);
        assertThat(bytes).isBetween(99 * MIB, 101 * MIB);
    }

    private BackgroundPace pace(int targetMillis) {
        return new BackgroundPace(time, new AdaptiveBudget(time, 1, targetMillis));
    }

    /** Requests take {@code disturbedNanos} while the job runs faster than 10 MiB a second. */
    private long bytesPerSecond(BackgroundPace pace, long usualNanos, long disturbedNanos) {
        serve(pace, 5, usualNanos, disturbedNanos);
        work(pace);
        serve(pace, 20, usualNanos, disturbedNanos);
        long before = bytes;
        serve(pace, 20, usualNanos, disturbedNanos);
        return (bytes - before) / 20;
    }

    private void work(BackgroundPace pace) {
        int page = pace.page(4096).bytesMax();
        bytes += page;
        pace.next(1, page, () -> time.after(1, () -> work(pace)));
    }

    private void serve(BackgroundPace pace, int seconds, long usualNanos, long disturbedNanos) {
        long latency = usualNanos;
        for (int tenth = 0; tenth < 10 * seconds; tenth++) {
            long before = bytes;
            for (int request = 0; request < 100; request++) {
                time.passMillis(1);
                pace.served(latency, time.monotonic().nanos());
            }
            latency = bytes - before > MIB ? disturbedNanos : usualNanos;
        }
    }
}
