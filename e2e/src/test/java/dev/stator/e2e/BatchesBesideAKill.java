package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.Put;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Puts keys in batches and gets them in batches. A node is killed in the middle of each. */
final class BatchesBesideAKill {
    static final List<Key> KEYS =
            IntStream.range(0, 4_000).mapToObj(i -> Key.of("k/" + i)).toList();

    private static final int VICTIM = 1;

    private BatchesBesideAKill() {}

    /** Only a test with the tag "alone" may pass a client without patience. */
    static void assertAllSucceed(Cluster cluster, StatorClient client) throws InterruptedException, ExecutionException {
        assertThat(client.ringKnown().get()).isTrue();
        List<Put> puts = KEYS.stream().map(key -> new Put(key, key.bytes())).toList();

        Map<Key, WriteResult> written =
                besideAKill(cluster, results -> client.blocking().putAll(puts.iterator(), results));
        Map<Key, ReadResult> read =
                besideAKill(cluster, results -> client.blocking().getAll(KEYS.iterator(), results));

        assertThat(written.values()).hasOnlyElementsOfType(WriteResult.Written.class);
        read.forEach((key, result) ->
                assertThat(ChaosUser.bytesIn(result)).as("%s: %s", key, result).containsExactly(key.bytes()));
    }

    private interface Batches<T> {
        void send(BiConsumer<Key, T> results) throws InterruptedException;
    }

    /** Returns once the node is back and has all writes. */
    private static <T> Map<Key, T> besideAKill(Cluster cluster, Batches<T> batches) throws InterruptedException {
        Cluster.Node victim = cluster.node(VICTIM);
        Map<Key, T> results = new HashMap<>();
        batches.send((key, result) -> {
            assertThat(results.put(key, result))
                    .as("an earlier result of %s", key)
                    .isNull();
            if (results.size() == KEYS.size() / 2) {
                ProcessHandle.of(victim.pid()).orElseThrow().destroyForcibly();
            }
        });
        assertThat(results).hasSameSizeAs(KEYS);
        cluster.awaitReturn(victim, VICTIM);
        cluster.awaitFullReplication();
        return results;
    }
}
