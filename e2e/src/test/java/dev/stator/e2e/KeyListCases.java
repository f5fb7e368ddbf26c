package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.BlockingClient;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Lists the keys of real processes while users write other keys, and while a node is down. */
abstract class KeyListCases {
    private final Set<String> written = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final Cluster cluster;

    KeyListCases(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void listHasAllKeysWrittenBeforeItBeganAndNoDeletedOnes() throws Exception {
        ExecutorService writer = Executors.newSingleThreadExecutor();
        try (StatorClient client = cluster.patientClient()) {
            BlockingClient store = client.blocking();
            for (int i = 0; i < 100; i++) {
                put(store, "key" + i);
                assertThat(store.put(Key.of("deleted" + i), new byte[1])).isInstanceOf(WriteResult.Written.class);
                assertThat(store.delete(Key.of("deleted" + i), WriteOptions.PLAIN))
                        .isInstanceOf(WriteResult.Written.class);
            }
            Future<?> writes = writer.submit(() -> {
                for (int i = 100; !isOver.get(); i++) {
                    put(store, "key" + i);
                }
                return null;
            });

            for (int round = 0; round < 5; round++) {
                assertListIsRight(store);
            }
            cluster.inProcess("stop", cluster.node(2).name()).orFail();
            assertListIsRight(store);

            isOver.set(true);
            writes.get();
            assertThat(cluster.inProcess("keys", "--prefix", "key1")
                            .orFail()
                            .out()
                            .lines())
                    .containsAll(written.stream()
                            .filter(key -> key.startsWith("key1"))
                            .toList());
        } finally {
            isOver.set(true);
            writer.shutdownNow();
            cluster.inProcess("start", cluster.node(2).name());
        }
    }

    private void put(BlockingClient store, String key) throws InterruptedException {
        if (store.put(Key.of(key), new byte[1]) instanceof WriteResult.Written) {
            written.add(key);
        }
    }

    private void assertListIsRight(BlockingClient store) {
        Set<String> before = Set.copyOf(written);
        List<String> listed = new ArrayList<>();

        store.keys("").forEachRemaining(key -> listed.add(key.key().toString()));

        assertThat(listed).doesNotHaveDuplicates().containsAll(before).noneMatch(key -> key.startsWith("deleted"));
    }
}
