package dev.stator.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The supervisor only records its requests. Node {@code a} runs and is being filled, and {@code b} is stopped. */
class LocalCommandsTest {
    private final List<Control.Request> asked = new CopyOnWriteArrayList<>();
    private ClusterDirectory directory;
    private Control supervisor;

    @BeforeEach
    void open(@TempDir Path root) throws IOException, Failure {
        directory = new ClusterDirectory(root);
        Files.writeString(
                directory.clusterFile(), """
                {"name": "cart", "ca": "ca.crt", "nodes": [{"name": "a", "pid": %d}, {"name": "b", "pid": null}]}
                """.formatted(ProcessHandle.current().pid()));
        Files.createDirectories(directory.wipedData("a"));
        supervisor = Control.open(directory, request -> {
            asked.add(request);
            return "done";
        });
    }

    @AfterEach
    void close() throws Failure {
        supervisor.close();
    }

    @Test
    void wipeThatIsInterruptedWhileItWaitsNeverReachesTheSupervisor() {
        assertThatThrownBy(() -> LocalCommands.startWiped(
                        directory, "b", false, waiting -> Thread.currentThread().interrupt()))
                .isInstanceOf(InterruptedException.class);

        assertThat(asked).isEmpty();
    }

    @Test
    void wipeIsSentOnceTheOtherNodeIsFilled() throws Exception {
        LocalCommands.startWiped(directory, "b", false, waiting -> {
            assertThat(waiting).isEqualTo("waiting until a is filled");
            assertThat(directory.wipedData("a").toFile().delete()).isTrue();
        });

        assertThat(directory.wipedData("a")).doesNotExist();
        assertThat(asked).containsExactly(new Control.Request("wipe", "b", false));
    }

    @Test
    void forcedWipeDoesNotWait() throws Exception {
        List<String> progress = new CopyOnWriteArrayList<>();

        LocalCommands.startWiped(directory, "b", true, progress::add);

        assertThat(progress).isEmpty();
        assertThat(asked).containsExactly(new Control.Request("wipe", "b", true));
    }

    @Test
    void adviceForStoppedNodesDependsOnWhetherTheirSupervisorRuns() throws Failure {
        ClusterFile cluster = ClusterFile.read(directory);

        assertThat(LocalCommands.noNodeRuns(directory, cluster)).hasMessageEndingWith(directory.command("start a"));
        supervisor.close();
        assertThat(LocalCommands.noNodeRuns(directory, cluster)).hasMessageEndingWith(directory.command("up"));
    }
}
