package dev.stator.e2e;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store of three nodes grows, loses a disk, changes weights and shrinks while users write (FAILURES 4, 56). */
@Tag("ci")
class ScaleIT {
    @Test
    void addingReplacingAndRemovingNodesLosesNoWrite(@TempDir Path directory) throws Exception {
        try (StoreUnderLoad store = new StoreUnderLoad(Cluster.up(directory, Cluster.ofNodes(3)), directory, 56)) {
            store.changeNodes(new Tally());

            store.assertNothingIsLost();
        }
    }
}
