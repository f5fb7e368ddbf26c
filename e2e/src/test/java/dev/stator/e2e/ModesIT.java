package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes of a store that keeps only the last write and acknowledges writes before the fsync. */
@Tag("ci")
@Phases
class ModesIT {
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        String modes = "spec:\n  conflictResolution: LastWriteWins\n  durability: Buffered";
        cluster = Cluster.up(directory, AbandonedWrites.FOUR.replace("spec:", modes));
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void lastOfTwoConcurrentWritesWins() throws InterruptedException {
        String emptyContext = contextOfNothing();

        succeed("put", "k", "one", "--context", emptyContext);
        succeed("put", "k", "two", "--context", emptyContext);

        assertThat(succeed("get", "k").out()).isEqualTo("two");
        succeed("delete", "k");
        try (StatorClient client = cluster.patientClient()) {
            assertThat(client.blocking().get(Key.of("k"))).isInstanceOf(ReadResult.NotFound.class);
        }
    }

    @Test
    @Order(2)
    void writeThatWasGivenUpUndoesNoLaterOne() throws Exception {
        AbandonedWrites.assertUndoNoLaterWrite(cluster);
    }

    /** A killed process loses no data that it has passed to the kernel. */
    @Test
    @Order(3)
    void acknowledgedWritesSurviveKilledProcesses() throws InterruptedException {
        ClientHistory history = new ClientHistory("client", 20);
        try (StatorClient client = cluster.patientClient()) {
            for (int i = 0; i < 200; i++) {
                history.putNext(client.blocking());
            }

            cluster.killAllAndAwaitReturn(() -> {});

            cluster.awaitFullReplication();
            assertThat(history.refused()).isEmpty();
            assertThat(history.violations(client.blocking())).isEmpty();
        }
    }

    private Shell.Result succeed(String command, String... arguments) {
        return Eventually.await(command).until(() -> cluster.inProcess(command, arguments), ran -> ran.exit() == 0);
    }

    private String contextOfNothing() {
        String url = cluster.node(0).url() + "/v1/keys/k";
        String command = "curl -sS --cacert " + cluster.ca() + " -o /dev/null -D - " + url
                + " | tr -d '\\r' | sed -n 's/^stator-context: //Ip'";
        return Eventually.await("a context")
                .until(() -> cluster.bash(command).out().strip(), text -> !text.isEmpty());
    }
}
