package dev.stator.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendWindowTest {
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(5);
    private static final int BYTES = 64 << 10;
    private static final Verdict ANSWERED =
            new Verdict.Take(new Answer(204, EmptyHttpHeaders.INSTANCE, new byte[0]), 1);

    private final SendWindow window = new SendWindow(TIMEOUT);

    @Test
    void windowThatIsNotUsedDoesNotGrow() {
        for (int i = 0; i < 1_000; i++) {
            window.end(window.begin(BYTES, 0), ANSWERED, 0);
        }

        assertThat(window.limitBytes()).isEqualTo(SendWindow.BYTES_MIN);
    }

    @Test
    void slowRequestsLowerTheLimitToItsMinimum() {
        window.end(window.begin(16 * BYTES, 0), ANSWERED, 0);
        assertThat(window.limitBytes()).isEqualTo(SendWindow.BYTES_MIN + 16 * BYTES);

        window.end(window.begin(16 * BYTES, 0), ANSWERED, TIMEOUT);
        assertThat(window.limitBytes()).isEqualTo(SendWindow.BYTES_MIN + 8 * BYTES);

        window.end(window.begin(32 * BYTES, 0), ANSWERED, TIMEOUT);
        assertThat(window.limitBytes()).isEqualTo(SendWindow.BYTES_MIN);
        assertThat(window.hasRoom()).isTrue();
    }

    @Test
    void errorOfTheStoreRaisesTheLimitAndSilenceDoesNot() {
        window.end(window.begin(16 * BYTES, 0), new Verdict.GiveUp(0, "no answer", true), TIMEOUT);
        assertThat(window.limitBytes()).isEqualTo(SendWindow.BYTES_MIN);

        window.end(window.begin(16 * BYTES, 0), new Verdict.GiveUp(503, "no quorum", false), TIMEOUT);
        assertThat(window.limitBytes()).isEqualTo(SendWindow.BYTES_MIN + 16 * BYTES);
    }

    /** The node works on one request at a time, and a response takes 50 ms more to arrive. */
    @ParameterizedTest
    @CsvSource({"65536, 300000", "65536, 5000000", "1048576, 4000000", "1048576, 100000000"})
    void nodeIsKeptBusyAndNoAttemptTimesOut(int bytes, long bytesPerSecond) {
        record Sent(SendWindow.Request request, long answered) {}
        int requests = 2_000;
        long work = TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
        Deque<Sent> underWay = new ArrayDeque<>();
        long now = 0;
        long busyUntil = 0;

        for (int i = 0; i < requests; i++) {
            while (window.hasRoom()) {
                busyUntil = Math.max(busyUntil, now) + work;
                underWay.add(new Sent(window.begin(bytes, now), busyUntil + TimeUnit.MILLISECONDS.toNanos(50)));
            }
            Sent sent = underWay.remove();
            now = sent.answered();
            assertThat(now - sent.request().begun()).isLessThanOrEqualTo(Attempts.firstWait(TIMEOUT));
            window.end(sent.request(), ANSWERED, now);
        }

        assertThat((double) requests * work / now).isGreaterThan(0.95);
    }
}
