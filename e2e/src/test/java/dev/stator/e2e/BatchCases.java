package dev.stator.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Batches of the Java client and of the command, against real nodes. */
abstract class BatchCases {
    private final Shell shell;
    private final Cluster cluster;

    BatchCases(Shell shell, Cluster cluster) {
        this.shell = shell;
        this.cluster = cluster;
    }

    @Test
    void batchesLoseAndDoubleNothingWhileANodeIsKilled() throws Exception {
        try (StatorClient client = cluster.patientClient()) {
            BatchesBesideAKill.assertAllSucceed(cluster, client);

            assertCommandUsesBatches();
            assertThat(client.blocking().getAll(BatchesBesideAKill.KEYS).values())
                    .hasOnlyElementsOfType(ReadResult.NotFound.class);
        }
    }

    /** An answer has at most 8 MiB, and the client divides the keys for one node between two batches at most. */
    @Test
    void valuesBeyondOneAnswerAreRead() throws InterruptedException {
        Map<Key, byte[]> values = new HashMap<>();
        IntStream.range(0, 20).forEach(i -> values.put(Key.of("large/" + i), new byte[(1 << 20) - i]));

        try (StatorClient client = cluster.patientClientOf(cluster.node(0))) {
            assertThat(client.blocking().putAll(values).values()).hasOnlyElementsOfType(WriteResult.Written.class);
            client.blocking()
                    .getAll(values.keySet())
                    .forEach((key, read) -> assertThat(read)
                            .isInstanceOfSatisfying(
                                    ReadResult.Found.class,
                                    found -> assertThat(found.value()).isEqualTo(values.get(key))));
        }
    }

    private void assertCommandUsesBatches() throws IOException {
        Path file = Files.writeString(shell.directory().resolve("keys.csv"), "key,value\nk/a,milk\nk/b,tea\n", UTF_8);
        for (List<String> command : List.of(
                List.of("2 keys written\n", "import", file.toString()),
                List.of("k/b\ttea\nk/a\tmilk\n", "get", "k/b", "k/a"),
                List.of("4,002 keys deleted\n", "delete", "--prefix", "k/", "--yes"))) {
            double before = batches();
            String[] arguments = command.subList(2, command.size()).toArray(String[]::new);

            assertThat(cluster.inProcess(command.get(1), arguments).orFail().out())
                    .isEqualTo(command.get(0));
            assertThat(batches()).isGreaterThan(before);
        }
    }

    private double batches() {
        return IntStream.range(0, 3)
                .mapToDouble(node -> cluster.metric(node, "stator_batch_total"))
                .sum();
    }
}
