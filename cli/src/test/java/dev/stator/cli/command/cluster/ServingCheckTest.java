package dev.stator.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.cli.FakeStore;
import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.ClusterFile;
import dev.stator.cli.local.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServingCheckTest {
    @TempDir
    private Path directory;

    @AutoClose
    private FakeStore store;

    private ClusterFile cluster;

    @BeforeEach
    void start() throws Exception {
        store = new FakeStore(directory);
        cluster = ClusterFile.read(new ClusterDirectory(store.asCluster(directory, Optional.empty())));
    }

    @Test
    void storeWithFailedFirstReadsIsAskedAgain() throws Exception {
        store.discouragesRetries().failsFirst(3).answers(200, "text/plain", "milk");

        ServingCheck.require(cluster, Duration.ofMinutes(1));

        assertThat(store.asked()).hasSize(4);
    }

    @Test
    void storeThatServesNothingIsReportedWithTheReason() {
        store.discouragesRetries().answers(500, "text/plain", "broken");

        assertThatThrownBy(() -> ServingCheck.require(cluster, Duration.ZERO))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("but requests fail");
    }
}
