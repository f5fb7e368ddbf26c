package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.cli.InProcessCommand;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the first commands of docs/BACKUP.md with real stores, and compares what survives a backup. */
abstract class DirectoryBackupCases {
    private final Shell shell;
    private final Cluster cart;

    DirectoryBackupCases(Shell shell, Cluster cart) {
        this.shell = shell;
        this.cart = cart;
    }

    @Test
    void siblingsTypesAndExpirySurviveInAStoreOfAnotherShape() throws Exception {
        Map<String, String> before = Exported.keys(cart);
        String again = shell.directory().resolve("again").toString();

        try (Cluster small = BackupIT.newSmallStore(shell)) {
            shell.bash("set -e\n" + Page.of("BACKUP.md").block("bash"), 180).orFail();

            assertThat(before)
                    .hasSize(BackupIT.KEYS)
                    .containsEntry("two", "application/octet-stream Yg==, text/a YQ==");
            assertThat(Exported.keys(small)).isEqualTo(before);
            assertThat(expiry(small))
                    .isBetween(expiry(cart).minusSeconds(10), expiry(cart).plusSeconds(10));
            assertThat(small.inProcess("backup", "--to", again).orFail().out()).contains("503 keys", "in 16 parts");

            small.inProcess("delete", "--prefix", "user/", "--yes").orFail();
            assertThat(small.inProcess("backup", "--to", again, "--keep", "1")
                            .orFail()
                            .err())
                    .contains("it has 503 keys");
            assertThat(small.inProcess("restore", "--from", again).err())
                    .contains("has 4 keys", "choose one with --name");
            assertThat(InProcessCommand.run("restore", "--from", again, "--verify")
                            .orFail()
                            .out())
                    .contains("incremental (0 keys copied since", "4 keys read");
        }
    }

    private static Instant expiry(Cluster cluster) throws InterruptedException {
        try (StatorClient client = cluster.patientClient()) {
            ReadResult.Found found = (ReadResult.Found) client.blocking().get(Key.of("session"));
            return DateTimeFormatter.RFC_1123_DATE_TIME.parse(found.expires().orElseThrow(), Instant::from);
        }
    }
}
