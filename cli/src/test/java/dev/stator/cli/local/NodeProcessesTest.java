package dev.stator.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProcessesTest {
    @TempDir
    private Path directory;

    @Test
    void tailIsTheLastLineOfTheLog() throws IOException {
        Path log = directory.resolve("node.log");

        Files.writeString(log, "first\n".repeat(10_000) + "  the last \n\n");
        assertThat(NodeProcesses.lastLine(log)).isEqualTo("the last");
        Files.writeString(log, "the node exits\nCaused by: a sector\n\tat A.b(A.java:1)\n\t... 3 more\n");
        assertThat(NodeProcesses.lastLine(log)).isEqualTo("Caused by: a sector");
        Files.writeString(log, "\n");
        assertThat(NodeProcesses.lastLine(log)).isEqualTo("nothing");
        assertThat(NodeProcesses.lastLine(directory.resolve("none"))).startsWith("nothing (");
    }

    @Test
    void lastExitIsShownWhileItIsRecent() throws Exception {
        ClusterDirectory cluster = new ClusterDirectory(directory);
        assertThat(LastExit.recent(cluster, "cart-std-0")).isEmpty();

        LastExit.write(cluster, "cart-std-0", 5, "Input/output error");

        assertThat(LastExit.recent(cluster, "cart-std-0").orElseThrow())
                .contains("cart-std-0 has ended unexpectedly 5 times", "Input/output error");
        Files.setLastModifiedTime(cluster.node("cart-std-0").resolve("last-exit.txt"), FileTime.fromMillis(1));
        assertThat(LastExit.recent(cluster, "cart-std-0")).isEmpty();
    }
}
