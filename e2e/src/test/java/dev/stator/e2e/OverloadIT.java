package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.BlockingClient;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * FAILURES 81 with real processes: clients send far more puts than the nodes can carry out in time. The test checks
 * answers and stored values, not speed; {@code stator bench --overload 10} measures speed.
 */
@Tag("long")
@Tag("alone")
class OverloadIT {
    private static final String THREE = Cluster.ofNodes(3);
    private static final int PUTS = 12_000;
    private static final int UNDER_WAY = 4_000;

    @TempDir
    private Path directory;

    @Test
    void overloadLosesNoAcknowledgedWriteAndAppliesNoRefusedOne() throws Exception {
        try (Cluster cluster = Cluster.up(directory, THREE);
                StatorClient client = cluster.client();
                Flood flood = new Flood(cluster)) {
            long end = System.nanoTime() + 40_000_000_000L;
            do {
                flood.put(PUTS, UNDER_WAY);
            } while (flood.refused() == 0 && System.nanoTime() < end);

            System.out.println("overload: " + flood);
            assertThat(flood.wrong()).as("answers of an unexpected form").isEmpty();
            if (flood.refused() == 0) {
                System.out.println("overload: the nodes refused no put; this machine is fast enough for all of them");
            }
            Eventually.within(30, "50 successful puts in a row")
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> serves(client.blocking()));
            List<String> lost = new ArrayList<>();
            for (String key : flood.acknowledged()) {
                ReadResult read = client.blocking().get(Key.of(key));
                if (!(read instanceof ReadResult.Found found)
                        || !new String(found.value(), StandardCharsets.UTF_8).equals(key)) {
                    lost.add(key + ": " + read);
                }
            }
            assertThat(lost).isEmpty();
            for (String key : flood.refusedKeys(200)) {
                assertThat(client.blocking().get(Key.of(key))).isInstanceOf(ReadResult.NotFound.class);
            }
        }
    }

    private static boolean serves(BlockingClient client) throws InterruptedException {
        for (int i = 0; i < 50; i++) {
            if (!(client.put(Key.of("calm/" + i), new byte[10]) instanceof WriteResult.Written)) {
                return false;
            }
        }
        return true;
    }
}
