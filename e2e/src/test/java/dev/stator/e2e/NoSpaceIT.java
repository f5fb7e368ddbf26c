package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No request fails while one disk of five has no space left (FAILURES 11). */
@Tag("long")
@Tag("alone")
class NoSpaceIT {
    @Test
    void diskWithoutSpaceFailsNoRequest(@TempDir Path directory) throws Exception {
        SmallDisk disk = SmallDisk.ofFirstNode(directory);
        Tally tally = new Tally();
        try (StoreUnderLoad store =
                        new StoreUnderLoad(Cluster.upWith(disk, Map.of(), directory, Cluster.FIVE), directory, 11);
                LargePuts large = new LargePuts(store.cluster())) {
            store.work(tally);
            store.takeAllSpace(disk, large, tally);
            store.work(tally);

            tally.assertAllSucceededInTime();
            assertThat(large.failures()).isEmpty();
            store.assertNothingIsLost();
            large.assertAreStored();
        }
    }
}
