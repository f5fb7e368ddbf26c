package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the first commands of docs/BACKUP.md with real stores, and compares what survives a backup. */
@Tag("ci")
class DirectoryBackupIT {
    /** A store of another shape than the bundled one, with fewer partitions than a backup has ranges. */
    static final String SMALL = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: small}
            spec:
              replication: {factor: 1, readQuorum: 1, writeQuorum: 1}
              partitions: 16
              limits: {maxSiblings: 10}
              nodePools: [{name: std, replicas: 1}]
            """;

    @TempDir
    private Path directory;

    @Test
    void siblingsTypesAndExpirySurviveInAStoreOfAnotherShape() throws Exception {
        Shell shell = Shell.in(directory);
        Files.writeString(directory.resolve("small.yaml"), SMALL);
        String end = Instant.now().plus(Duration.ofDays(1)).toString();
        List<String> lines = new ArrayList<>(List.of(
                "{\"key\":\"two\",\"versions\":[{\"value\":\"YQ==\",\"contentType\":\"text/a\"},{\"value\":\"Yg==\"}]}",
                "{\"key\":\"session\",\"value\":\"\",\"expires\":\"" + end + "\"}",
                "{\"keyBase64\":\"/wo=\",\"value\":\"no text\"}"));
        lines.add(IntStream.range(0, 14)
                .mapToObj(i -> "{\"value\":\"YQ==\",\"contentType\":\"text/" + i + "\"}")
                .collect(Collectors.joining(",", "{\"key\":\"merged\",\"versions\":[", "]}")));
        IntStream.range(0, 499).forEach(i -> lines.add("{\"key\":\"user/" + i + "\",\"value\":\"" + i + "\"}"));
        Files.write(directory.resolve("keys.jsonl"), lines);
        try (Cluster cart = Cluster.in(shell, ".stator/cart");
                Cluster small = Cluster.in(shell, "small")) {
            shell.bash("./stator up --detach && ./stator import keys.jsonl", 120)
                    .orFail();
            Map<String, String> before = Exported.keys(shell, "--data .stator/cart");

            shell.bash("set -e\n" + Page.of("BACKUP.md").block("bash"), 180).orFail();

            assertThat(before).hasSize(503).containsEntry("two", "application/octet-stream Yg==, text/a YQ==");
            assertThat(Exported.keys(shell, "--data small")).isEqualTo(before);
            assertThat(expiry(small))
                    .isBetween(expiry(cart).minusSeconds(10), expiry(cart).plusSeconds(10));
            assertThat(small.stator("backup", "--to", "again").orFail().out()).contains("503 keys", "in 16 parts");

            small.stator("delete", "--prefix", "user/", "--yes").orFail();
            assertThat(small.stator("backup", "--to", "again", "--keep", "1")
                            .orFail()
                            .err())
                    .contains("it has 503 keys");
            assertThat(small.stator("restore", "--from", "again").err())
                    .contains("has 4 keys", "choose one with --name");
        }
    }

    private static Instant expiry(Cluster cluster) throws InterruptedException {
        try (StatorClient client = cluster.client()) {
            ReadResult.Found found = (ReadResult.Found) client.blocking().get(Key.of("session"));
            return DateTimeFormatter.RFC_1123_DATE_TIME.parse(found.expires().orElseThrow(), Instant::from);
        }
    }
}
