package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/OPERATIONS.md that copy a store: to a file, to other quorums, and by its disks. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class BackupIT {

    /** The figures in the manual are measured with 100,000 keys. */
    private static final int KEYS = Integer.getInteger("backup.keys", 400);

    private static final String SMALL = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: small}
            spec:
              replication: {factor: 1, readQuorum: 1, writeQuorum: 1}
              partitions: 64
              nodePools: [{name: std, replicas: 1}]
            """;

    private Path directory = Path.of("");
    private Shell shell;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        shell = Shell.in(directory);
        shell.set("PATH", directory + ":" + System.getenv("PATH"));
        Files.writeString(directory.resolve("small.yaml"), SMALL);
        shell.stator("up", "--detach").orFail();
        String value = "x".repeat(1_000);
        Files.write(
                directory.resolve("many.tsv"),
                IntStream.range(0, KEYS)
                        .mapToObj(i -> "key/" + i + "\t" + value + i)
                        .toList());
        time("stator import many.tsv");
        shell.bash(
                        "seen=$(stator get two --context); stator put two a --context $seen; stator put two b "
                                + "--context $seen",
                        60)
                .orFail();
    }

    @AfterAll
    void stop() {
        shell.bash("stator down --data small; stator down --data .stator/cart", 120);
    }

    @Test
    void aStoreMovesToOtherQuorums() throws IOException {
        for (String command : commands("## Other N, R and W", 0)) {
            time(command);
        }

        Map<String, String> moved = keysOf("--data small");
        assertThat(moved).hasSize(KEYS + 1).isEqualTo(keysOf("--data .stator/cart"));
        assertThat(moved.get("two")).isEqualTo("application/octet-stream YQ==, application/octet-stream Yg==");
        assertThat(shell.bash("stator ring --data small", 60).orFail().out()).contains("N/R/W 1/1/1");
        shell.bash("stator down --data small", 60).orFail();
    }

    @Test
    void copiedDisksHoldTheKeysOfThatMoment() throws IOException {
        for (String command : commands("## Back up and restore", 0)) {
            shell.bash(command, 120).orFail();
        }
        Map<String, String> before = keysOf("--data .stator/cart");
        shell.bash("stator delete two; stator put key/1 later", 60).orFail();

        shell.bash("stator down && rm -r .stator/cart && mv cart.copy .stator/cart && stator up --detach", 120)
                .orFail();

        assertThat(keysOf("--data .stator/cart")).isEqualTo(before);
        assertThat(shell.stator("get", "key/1").out()).startsWith("xxx");
    }

    /** Prints how long a command took, for the manual. */
    private void time(String command) {
        long begun = System.nanoTime();
        Shell.Result result = shell.bash(command, 600).orFail();
        System.out.printf(
                "%.1f s: %s: %s%n",
                (System.nanoTime() - begun) / 1e9, command, result.out().strip());
    }

    private Map<String, String> keysOf(String store) throws IOException {
        return Exported.keys(shell, store);
    }

    /** Returns the commands in a block below a heading of the manual. */
    private static List<String> commands(String heading, int block) throws IOException {
        String manual = Files.readString(Path.of("..", "docs", "OPERATIONS.md"));
        String[] parts = manual.substring(manual.indexOf(heading + "\n")).split("```bash\n|\n```\n", -1);
        return parts[2 * block + 1]
                .lines()
                .map(line -> line.replaceFirst("\\s+#.*", ""))
                .toList();
    }
}
