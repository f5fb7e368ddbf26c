package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Backs a real store up to a real S3 server, and restores it, while nodes, commands and connections fail. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class S3TransferCases extends S3Commands {
    /** An average part of the 64 is larger than the bytes after which a {@link BreakingRelay} breaks. */
    private static final int KEYS = 1_000;

    private static final int VALUE_BYTES = 8_000;
    private static final long WRITE_PAUSE_NANOS = 20_000_000;

    private final Cluster cluster;

    S3TransferCases(Shell shell, Cluster cluster, SeaweedFs s3) {
        super(shell, s3);
        this.cluster = cluster;
    }

    @BeforeAll
    void addLargeValues() throws InterruptedException {
        Random random = new Random(1);
        Map<Key, byte[]> values = new HashMap<>();
        for (int i = 0; i < KEYS; i++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            values.put(Key.of("key/" + i), value);
        }
        try (StatorClient client = cluster.patientClient()) {
            assertThat(client.blocking().putAll(values).values())
                    .filteredOn(result -> !(result instanceof WriteResult.Written))
                    .isEmpty();
        }
    }

    @Test
    void backupUnderWritesSurvivesItsOwnDeathAndThatOfANode() throws Exception {
        Map<String, String> before = Exported.keys(cluster);
        AtomicBoolean isWriting = new AtomicBoolean(true);
        try (StatorClient client = cluster.client()) {
            CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> {
                for (int i = 0; isWriting.get(); i++) {
                    var _ = client.put(Key.of("meanwhile/" + i % 100), new byte[10])
                            .join();
                    LockSupport.parkNanos(WRITE_PAUSE_NANOS);
                }
            });
            try {
                killNodeAndThenBackup();
                assertThat(stator("backup --to s3://backups/drill --list")
                                .orFail()
                                .out())
                        .contains("incomplete");
                assertThat(stator("backup --to s3://backups/drill").orFail().out())
                        .contains("continuing", "an earlier run has copied", "is complete");
            } finally {
                isWriting.set(false);
                writes.join();
                cluster.inProcess("start", cluster.node(1).name()).orFail();
            }
        }

        try (Cluster small = BackupIT.newSmallStore(shell)) {
            small.stator("up", "--detach", "-f", "small.yaml").orFail();
            small.stator("restore", "--from", "s3://backups/drill").orFail();

            assertThat(before).hasSizeGreaterThanOrEqualTo(KEYS);
            assertThat(Exported.keys(small).entrySet().containsAll(before.entrySet()))
                    .as("all keys from before the backup are restored")
                    .isTrue();
        }
    }

    @Test
    void incrementalBackupRestoresDeletesSiblingsAndExpiry() throws IOException {
        stator("backup --to s3://backups/chain --name one").orFail();
        String lines = """
                {"key":"key/1","versions":[{"value":"YQ==","contentType":"text/a"},{"value":"Yg=="}]}
                {"key":"key/2","value":"","expires":"%s"}
                {"keyBase64":"/ws=","value":"no text"}
                """.formatted(Instant.now().plus(Duration.ofDays(1)));
        String changes = Files.writeString(shell.directory().resolve("changes.jsonl"), lines)
                .toString();
        cluster.inProcess("import", "--replace", changes).orFail();
        cluster.inProcess("delete", "key/3").orFail();

        assertThat(stator("backup --to s3://backups/chain --name two --keep 1")
                        .orFail()
                        .out())
                .contains("incremental (3 keys copied since one)", "spares 1 older backup");

        try (Cluster small = BackupIT.newSmallStore(shell)) {
            small.stator("up", "--detach", "-f", "small.yaml").orFail();
            small.stator("restore", "--from", "s3://backups/chain").orFail();

            Map<String, String> restored = Exported.keys(small);
            assertThat(restored.get("key/1")).isEqualTo("application/octet-stream Yg==, text/a YQ==");
            assertThat(restored.get("key/2")).endsWith("expires");
            assertThat(restored.containsKey("key/3"))
                    .as("the deleted key is restored")
                    .isFalse();
            assertThat(restored.equals(Exported.keys(cluster)))
                    .as("the stores have the same keys")
                    .isTrue();
        }
    }

    /** The backup copies a quarter of the keys, and a second one after a node has died. */
    private void killNodeAndThenBackup() throws IOException {
        try (BreakingRelay relay = new BreakingRelay(s3.port(), 0)) {
            relay.allow(KEYS * VALUE_BYTES / 4);
            run("AWS_ENDPOINT_URL=" + relay.url(), "backup --to s3://backups/drill > drill.log 2>&1 & echo $! > pid")
                    .orFail();
            try {
                Eventually.await("the first quarter").until(relay::isHolding);
                cluster.inProcess("stop", cluster.node(1).name(), "--kill").orFail();
                relay.allow(KEYS * VALUE_BYTES / 4);
                Eventually.await("the second quarter").until(relay::isHolding);
            } finally {
                shell.bash("kill -KILL $(cat pid)", 10);
            }
        }
    }

    @Test
    void brokenTransfersAreRepeatedAndAPartThatIsCutShortIsNamed() throws IOException {
        try (BreakingRelay up = new BreakingRelay(s3.port(), 4);
                BreakingRelay down = new BreakingRelay(s3.port(), 4)) {
            run("AWS_ENDPOINT_URL=" + up.url(), "backup --to s3://backups/broken")
                    .orFail();
            run("AWS_ENDPOINT_URL=" + down.url(), "restore --verify --from s3://backups/broken")
                    .orFail();

            assertThat(List.of(up.breaksLeft(), down.breaksLeft())).containsOnly(0);
        }
        String part = s3.objects("broken/").stream()
                .filter(key -> key.endsWith(".zst"))
                .findFirst()
                .orElseThrow();
        put(part, "short");

        assertFails(stator("restore --from s3://backups/broken"), part.replaceAll(".*/", "") + " is truncated");
    }
}
