package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.BlockingClient;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * FAILURES 81 with real processes: clients send far more puts than the nodes can carry out in time. The test checks
 * answers and stored values, not speed; {@code stator bench --overload 10} measures speed.
 *
 * <p>The overload does not depend on the machine. Each fsync takes longer than a node lets its quickest write take, and
 * each node has one shard. So a node lowers its limit to 128 operations, and the clients keep ten times as many under
 * way.
 */
@Tag("long")
@Tag("alone")
class OverloadIT {
    private static final int NODES = 3;
    private static final int PUTS = 12_000;
    private static final int UNDER_WAY = 4_000;
    private static final Duration FSYNC_DELAY = Duration.ofMillis(500);

    /** So many puts must be refused, and so many acknowledged, for the checks of their keys to show something. */
    private static final int PUTS_OF_EACH_OUTCOME_MIN = 500;

    @TempDir
    private Path directory;

    @Test
    void overloadLosesNoAcknowledgedWriteAndAppliesNoRefusedOne() throws Exception {
        MachineFaults faults = MachineFaults.in(directory);
        faults.assumePossible();
        Map<String, String> variables = new HashMap<>(faults.variables());
        variables.put("STATOR_NODE_JAVA_OPTS", "-XX:ActiveProcessorCount=1 " + Shell.QUICK_START);
        try (Cluster cluster = Cluster.upWith(variables, directory, Cluster.ofNodes(NODES));
                StatorClient client = cluster.client();
                StatorClient patient = cluster.patientClient();
                Flood flood = new Flood(cluster)) {
            delayFsyncs(faults, cluster, FSYNC_DELAY);
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Eventually.GUARD_SECONDS);
            do {
                flood.put(PUTS, UNDER_WAY);
            } while (Math.min(flood.shed(), flood.acknowledged().size()) < PUTS_OF_EACH_OUTCOME_MIN
                    && System.nanoTime() - end < 0);
            delayFsyncs(faults, cluster, Duration.ZERO);

            System.out.println("overload: " + flood);
            assertThat(flood.wrong()).as("answers of an unexpected form").isEmpty();
            assertThat(flood.shed()).as("puts refused as overloaded").isGreaterThanOrEqualTo(PUTS_OF_EACH_OUTCOME_MIN);
            assertThat(flood.acknowledged().size())
                    .as("puts acknowledged meanwhile")
                    .isGreaterThanOrEqualTo(PUTS_OF_EACH_OUTCOME_MIN);
            assertThat(IntStream.range(0, NODES)
                            .mapToDouble(node -> cluster.metric(node, "stator_shed_total"))
                            .sum())
                    .as("refusals that the nodes have counted")
                    .isGreaterThanOrEqualTo(flood.shed());
            Eventually.await("50 successful puts in a row").until(() -> serves(client.blocking()));
            cluster.awaitFullReplication();
            assertThat(read(patient, flood.acknowledged()))
                    .allSatisfy((key, read) -> assertThat(read)
                            .as("%s", key)
                            .isInstanceOfSatisfying(
                                    ReadResult.Found.class,
                                    found -> assertThat(found.value()).isEqualTo(key.bytes())));
            assertThat(read(patient, flood.refused()))
                    .allSatisfy((key, read) -> assertThat(read).as("%s", key).isInstanceOf(ReadResult.NotFound.class));
        }
    }

    private static void delayFsyncs(MachineFaults faults, Cluster cluster, Duration time) throws IOException {
        for (Cluster.Node node : cluster.nodes()) {
            faults.fsyncsAreDelayed(node.name(), time);
        }
    }

    private static Map<Key, ReadResult> read(StatorClient client, Collection<String> keys) throws InterruptedException {
        return client.blocking().getAll(keys.stream().map(Key::of).toList());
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
