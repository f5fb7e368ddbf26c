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
        String three = Cluster.FIVE.replace("replicas: 5", "replicas: 3");
        try (StoreUnderLoad store = new StoreUnderLoad(Cluster.up(directory, three), directory, 56)) {
            store.changeNodes(new Tally());

            store.assertNothingIsLost();
        }
    }
}
