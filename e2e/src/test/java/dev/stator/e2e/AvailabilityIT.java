package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Requests succeed in time while a store of five nodes has faults and changes, and nodes at rest cost little. This is
 * only true with processors to spare, so the class runs alone.
 */
@Tag("ci")
@Tag("alone")
@Phases
class AvailabilityIT {
    private static final long CAPACITY_BYTES = 1L << 30;

    private MachineFaults faults;
    private StoreUnderLoad store;

    /** Has the default settings and JVM options and gets no request. Its JVMs come to rest during the other tests. */
    private Cluster idle;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        idle = Cluster.upWithNodes(3, Files.createDirectory(directory.resolve("idle")));
        faults = MachineFaults.in(directory);
        Map<String, String> variables = new HashMap<>(faults.variables());
        variables.put("STATOR_DISK_CAPACITY_BYTES", Long.toString(CAPACITY_BYTES));
        store = new StoreUnderLoad(Cluster.upWith(variables, directory, Cluster.FIVE), directory, 48);
    }

    @AfterAll
    void stop() throws IOException {
        idle.close();
        store.close();
    }

    @AfterEach
    void checkAnswers() {
        store.assertNoAnswerWasWrong();
    }

    @Test
    @Order(1)
    void addingReplacingAndRemovingNodesFailsNoRequest() throws Exception {
        Tally tally = new Tally();

        store.changeNodes(tally);

        tally.assertAllSucceededInTime();
    }

    @Test
    @Order(2)
    void killedSuspendedStoppedAndCutOffNodesFailAtMostOneRequestInAThousand() throws Exception {
        Tally tally = new Tally();
        store.putBehindRelays();

        store.troubleOneNodeAtATime(tally);

        assertThat(tally.failedPerThousand()).as("%s", tally.notDone()).isLessThanOrEqualTo(1.0);
        assertThat(tally.late()).isEmpty();
    }

    @Test
    @Order(3)
    void flippedBitsFailNoRequest() throws Exception {
        Tally tally = new Tally();

        Duration lastDamagedConnection = store.flipBits(tally);

        assertThat(lastDamagedConnection).isLessThan(Duration.ofSeconds(15)); // clients end idle ones after 30 s
        tally.assertAllSucceededInTime();
    }

    @Test
    @Order(4)
    void failedFsyncFailsNoRequest() throws Exception {
        Tally tally = new Tally();

        store.failAnFsync(faults, tally);

        tally.assertAllSucceededInTime();
    }

    @Test
    @Order(5)
    void returningNodeGetsItsMissedWritesUnderFullLoadAndFailsNoRequest() throws Exception {
        Tally tally = new Tally();

        Duration delivery = store.letANodeMissWrites(tally);

        assertThat(delivery).isLessThan(Duration.ofSeconds(90));
        tally.assertAllSucceededInTime();
        store.assertNothingIsLost();
    }

    @Test
    @Order(6)
    void wrongWallClocksFailNoRequest() throws Exception {
        Tally tally = new Tally();

        store.setWrongClocks(faults, tally);

        tally.assertAllSucceededInTime();
    }

    @Test
    @Order(7)
    void threeOfFiveNodesDownFailNoPut() throws Exception {
        Tally down = new Tally();
        Tally returning = new Tally();

        store.putWithThreeNodesDown(down, returning);

        down.assertAllSucceededInTime();
        assertThat(returning.late()).isEmpty();
    }

    @Test
    @Order(8)
    void fullDiskFailsNoRequest() throws Exception {
        Tally tally = new Tally();

        store.fillOneDisk(CAPACITY_BYTES, tally);

        tally.assertAllSucceededInTime();
    }

    @Test
    @Order(9)
    @EnabledOnOs(OS.LINUX)
    void nodesAtRestCostLittle() {
        idle.awaitFullReplication();

        Eventually.await("ten seconds at rest").untilAsserted(() -> {
            IdleCost cost = new IdleCost(idle);
            Thread.sleep(10_000);
            cost.assertIsLow();
        });
    }
}
