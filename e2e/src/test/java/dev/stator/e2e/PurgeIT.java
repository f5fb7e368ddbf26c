package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * PROTOCOL rule 14 and FAILURES 22 with real processes. Tombstones are old after three seconds, and a sweep runs every
 * two. All nodes purge deleted keys, but not while a node is down that still has their values.
 */
@Tag("ci")
class PurgeIT {
    /** The store has few partitions, since a pass over all records pauses for a second after each partition. */
    private static final String THREE = Cluster.ofNodes(3).replace("partitions: 64", "partitions: 16");

    private static final Map<String, String> SHORT =
            Map.of("STATOR_TOMBSTONE_MILLIS", "3000", "STATOR_SWEEP_MILLIS", "2000");
    private static final int KEYS = 40;
    private static final int AWAY = 2;

    @TempDir
    private Path directory;

    @Test
    void deletedKeysArePurgedOnlyAfterTheReturnOfANodeThatMissedTheDeletes() throws Exception {
        try (Cluster cluster = Cluster.upWith(SHORT, directory, THREE)) {
            List<StatorClient> clients = new ArrayList<>();
            cluster.nodes().forEach(node -> clients.add(cluster.patientClientOf(node)));
            for (String prefix : List.of("known/", "missed/", "kept/")) {
                put(clients.get(0), prefix);
            }
            cluster.awaitFullReplication();

            delete(clients.get(0), "known/");
            cluster.stop(AWAY);
            delete(clients.get(0), "missed/");
            awaitWaitingTombstones(cluster);
            for (String prefix : List.of("known/", "missed/")) {
                assertThat(states(clients.subList(0, AWAY), prefix))
                        .as("keys while a node with their values is down")
                        .containsOnly("remembered as deleted");
            }
            Eventually.await("one member that blocks the purge")
                    .until(() -> cluster.metric(0, "stator_sweep_behind") == 1);

            cluster.start(AWAY);
            long started = System.nanoTime();
            awaitPurge(clients, "missed/");
            awaitPurge(clients, "known/");

            System.out.println("purge: all nodes purged the keys " + (System.nanoTime() - started) / 1_000_000_000
                    + " s after the return of the node that had missed deletes");
            assertThat(states(clients, "kept/")).containsOnly("there");
            for (int node = 0; node < clients.size(); node++) {
                int index = node;
                Eventually.await("the purge of all deleted keys at node " + node)
                        .until(() -> cluster.metric(index, "stator_purged_total") >= 2 * KEYS);
            }
            clients.forEach(StatorClient::close);
        }
    }

    /**
     * Waits until the running nodes have visited all old tombstones. The tombstones need the consent of the owner that
     * is down.
     */
    private static void awaitWaitingTombstones(Cluster cluster) {
        Eventually.await("old tombstones that wait for an owner")
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    for (int node = 0; node < AWAY; node++) {
                        assertThat(cluster.metric(node, "stator_purged_total")).isZero();
                        if (cluster.metric(node, "stator_tombstones_waiting") < 2 * KEYS) {
                            return false;
                        }
                    }
                    return true;
                });
    }

    /** Asks every node, since each has a record of its own. No deleted key may show its value again. */
    private static void awaitPurge(List<StatorClient> clients, String prefix) {
        Eventually.await("the purge of " + prefix)
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> {
                    List<String> states = states(clients, prefix);
                    assertThat(states).isSubsetOf("remembered as deleted", "never heard of");
                    return !states.contains("remembered as deleted");
                });
    }

    private static List<String> states(List<StatorClient> clients, String prefix) throws InterruptedException {
        List<String> states = new ArrayList<>();
        for (StatorClient client : clients) {
            for (int i = 0; i < KEYS; i++) {
                ReadResult read = client.blocking().get(Key.of(prefix + i));
                if (read instanceof ReadResult.NotFound not) {
                    states.add(not.deleted() ? "remembered as deleted" : "never heard of");
                } else {
                    states.add(read instanceof ReadResult.Failed ? read.toString() : "there");
                }
            }
        }
        return states;
    }

    private static void put(StatorClient client, String prefix) throws InterruptedException {
        for (int i = 0; i < KEYS; i++) {
            byte[] value = ("value " + i).getBytes(StandardCharsets.UTF_8);
            assertThat(client.blocking().put(Key.of(prefix + i), value)).isInstanceOf(WriteResult.Written.class);
        }
    }

    private static void delete(StatorClient client, String prefix) throws InterruptedException {
        for (int i = 0; i < KEYS; i++) {
            assertThat(client.blocking().delete(Key.of(prefix + i), WriteOptions.PLAIN))
                    .isInstanceOf(WriteResult.Written.class);
        }
    }
}
