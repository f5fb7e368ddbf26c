package dev.stator.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.rollback.RollbackControl.Acceptance;
import dev.stator.ring.DiskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollbackAcceptanceTest {
    @TempDir
    private Path path;

    private static final StoreSettings SETTINGS = new StoreSettings(
            "c",
            3,
            2,
            2,
            StoreSettings.QuorumMode.SLOPPY,
            16,
            StoreSettings.ConflictResolution.SIBLINGS,
            StoreSettings.Durability.FSYNC);

    @AutoClose
    private DataDirectory directory;

    private final List<Throwable> ends = new ArrayList<>();

    @BeforeEach
    void open() throws IOException {
        directory = DataDirectory.open(path, SETTINGS);
    }

    @Test
    void acceptanceIsOnDiskBeforeTheProcessRestarts() {
        Acceptance first = accept(directory.diskId(), true);
        Acceptance again = accept(directory.diskId(), true);

        assertThat(path.resolve("accept-rollback")).exists();
        assertThat(again).isInstanceOf(Acceptance.Accepted.class);
        assertThat(ends).as("the process runs until the answer is sent").isEmpty();
        ((Acceptance.Accepted) first).beginAnew().run();
        assertThat(ends).hasSize(1);
    }

    /** A stored acceptance would apply to a later quarantine, which no person has seen. */
    @Test
    void acceptanceForANodeThatIsNotInQuarantineIsRefused() {
        assertThat(accept(directory.diskId(), false)).isEqualTo(new Acceptance.Refused("this node is not quarantined"));
        assertThat(path.resolve("accept-rollback")).doesNotExist();
    }

    @Test
    void acceptanceForAnotherNodeIsRefused() {
        assertThat(accept(new DiskId(1, 2), true))
                .isEqualTo(new Acceptance.Refused("this node has disk ID " + directory.diskId()));
        assertThat(path.resolve("accept-rollback")).doesNotExist();
    }

    @Test
    void acceptanceThatCannotBeSavedIsRefused() throws IOException {
        Files.createDirectory(path.resolve("accept-rollback.new")); // the file is first created here

        assertThat(accept(directory.diskId(), true)).isInstanceOf(Acceptance.Refused.class);
        assertThat(ends).isEmpty();
    }

    private Acceptance accept(DiskId diskId, boolean isQuarantined) {
        List<Acceptance> answers = new ArrayList<>();
        new RollbackAcceptance(directory, () -> isQuarantined, Runnable::run, ends::add).accept(diskId, answers::add);
        return answers.get(0);
    }
}
