package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.StatorClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One node is down while users write to the others, and then returns (FAILURES 48, scaled down). {@code
 * -Daway.seconds=60} runs longer.
 */
@Tag("ci")
class AwayNodeIT {
    private static final long LATE_NANOS = 7_000_000_000L;
    private static final int AWAY = 2;

    @TempDir
    private Path directory;

    @Test
    void returningNodeReceivesMissedWritesUnderFullLoadAndNoRequestFails() throws Exception {
        Tally away = new Tally(LATE_NANOS);
        Tally back = new Tally(LATE_NANOS);
        try (Cluster cluster = Cluster.up(directory, Cluster.FIVE);
                StatorClient client = cluster.client();
                Crowd crowd = new Crowd(client, new SplittableRandom(48))) {
            cluster.stator("stop", cluster.node(AWAY).name()).orFail();
            crowd.start(away);
            Nemesis.pause(1000 * Integer.getInteger("away.seconds", 5));
            crowd.stop();
            long kept = cluster.hintedBytes();
            assertThat(kept).as("bytes of hints for the stopped node").isPositive();

            crowd.start(back);
            cluster.stator("start", cluster.node(AWAY).name()).orFail();
            long started = System.nanoTime();
            Eventually.within(90, "delivery of all hints under load")
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> cluster.hintedBytes() == 0);
            double seconds = (System.nanoTime() - started) / 1e9;
            crowd.stop();

            System.out.printf(
                    "node down: p99 %.1f ms; %s%nnode up: p99 %.1f ms; %s%n%d bytes of hints arrived in %.1f s%n",
                    away.p99Millis(), away, back.p99Millis(), back, kept, seconds);
            assertThat(away.notDone()).isEmpty();
            assertThat(back.notDone()).isEmpty();
            assertThat(back.late()).isEmpty();
            cluster.awaitFullReplication(60);
            assertThat(crowd.violations()).isEmpty();
            try (StatorClient returned = cluster.clientOf(cluster.node(AWAY))) {
                assertThat(crowd.atLast(Map.of("the node that was away", returned)))
                        .isEmpty();
            }
        }
    }
}
