package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One shell undoes what another one still waits for. */
@Tag("ci")
class CommandsAtOnceIT {
    @Test
    void downEndsAStartThatHasNotFinished(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("store.yaml"), Cluster.ONE);
        Shell shell = Shell.in(directory);
        shell.set("STATOR_NODE_JAVA_OPTS", "-Xint"); // nodes start slowly
        try (Cluster cluster = Cluster.in(shell, "data")) {
            Shell.Result result = shell.bash("""
                    ./stator up --detach --data data -f store.yaml &
                    until [ -e data/cluster.json ]; do sleep 0.1; done
                    ./stator down --data data
                    wait $!
                    """, 120);

            assertThat(result.exit()).as("exit code of up").isEqualTo(1);
            assertThat(result.out().lines()).contains("stopped");
            assertThat(cluster.inProcess("down").out()).contains("nothing runs");
        }
    }

    @Test
    void anInterruptedStartSaysThatItGoesOn(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("store.yaml"), Cluster.ONE);
        Shell shell = Shell.in(directory);
        shell.set("STATOR_NODE_JAVA_OPTS", "-Xint");
        try (Cluster cluster = Cluster.in(shell, "data")) {
            Shell.Result result = shell.bash("""
                    ./stator up --detach --data data -f store.yaml &
                    until [ -e data/cluster.json ]; do sleep 0.1; done
                    kill $!
                    wait $!
                    """, 120);

            assertThat(result.err()).contains("on starting", "stator down --data data' stops it");
            assertThat(cluster.inProcess("down").out()).contains("stopped");
        }
    }
}
