package dev.stator.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five nodes lose and revert no write when their processes and their network fail (FAILURES 15, 48, 49). Requests may
 * fail here; {@link AvailabilityIT} demands that they succeed. {@code -Dchaos.seed} chooses other faults and
 * operations.
 */
@Tag("ci")
@Phases
class ProcessChaosIT {
    private StoreUnderLoad store;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        store = new StoreUnderLoad(Cluster.up(directory, Cluster.FIVE), directory, Long.getLong("chaos.seed", 36));
        store.putBehindRelays();
    }

    @AfterAll
    void stop() throws IOException {
        store.close();
    }

    @Test
    @Order(1)
    void killedSuspendedStoppedAndCutOffNodesLoseNoWrite() throws Exception {
        store.troubleOneNodeAtATime(new Tally());

        store.assertNothingIsLost();
    }

    @Test
    @Order(2)
    void flippedBitsEndTheirConnectionsAndChangeNoValue() throws Exception {
        store.flipBits(new Tally());

        store.assertNothingIsLost();
    }

    @Test
    @Order(3)
    void putsWithThreeOfFiveNodesDownReachTheirOwnersLater() throws Exception {
        store.putWithThreeNodesDown(new Tally(), new Tally());

        store.assertNothingIsLost();
        store.assertNothingIsLostWithout(0); // the two nodes that kept the hints
        store.assertNothingIsLostWithout(4);
    }
}
