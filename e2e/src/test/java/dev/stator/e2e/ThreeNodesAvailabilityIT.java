package dev.stator.e2e;

import dev.stator.client.StatorClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No request of a client with the default settings fails in a store of three nodes, which has no fallback node. This is
 * only true with processors to spare, so the class runs alone.
 */
@Tag("long")
@Tag("alone")
@Phases
class ThreeNodesAvailabilityIT {
    private StoreUnderLoad store;

    @BeforeAll
    void start(@TempDir Path directory) {
        store = new StoreUnderLoad(Cluster.up(directory, Cluster.ofNodes(3)), directory, 56);
    }

    @AfterAll
    void stop() throws IOException {
        store.close();
    }

    @AfterEach
    void checkData() throws InterruptedException {
        store.assertNothingIsLost();
    }

    @Test
    @Order(1)
    void growingToFourNodesAndShrinkingFailsNoRequest() throws Exception {
        Tally tally = new Tally();

        store.changeNodes(tally);

        tally.assertAllSucceededInTime();
    }

    @Test
    @Order(2)
    void quarantineFailsNoRequest() throws Exception {
        Tally tally = new Tally();

        store.rollBackADisk(tally);

        tally.assertAllSucceededInTime();
    }

    @Test
    @Order(3)
    void killedNodeFailsNoKeyOfABatch() throws Exception {
        try (StatorClient client = store.cluster().client()) {
            BatchesBesideAKill.assertAllSucceed(store.cluster(), client);
        }
    }
}
