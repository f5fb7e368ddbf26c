package dev.stator.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        Files.writeString(log, "\n");
        assertThat(NodeProcesses.lastLine(log)).isEqualTo("nothing");
        assertThat(NodeProcesses.lastLine(directory.resolve("none"))).startsWith("nothing (");
    }
}
