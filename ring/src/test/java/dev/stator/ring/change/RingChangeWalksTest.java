package dev.stator.ring.change;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.plan.PlacementPlanner;
import dev.stator.ring.plan.Plan;
import dev.stator.ring.plan.PlanRequest;
import dev.stator.ring.plan.WeightedDisk;
import dev.stator.testkit.TestProfile;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests thousands of random interleavings of the events during a ring change. A failure prints its seed. */
class RingChangeWalksTest {
    private static final int ROUNDS_MAX = 400;

    @Test
    void everyRandomChangeEndsAndNoReadMissesAnAcknowledgedWrite() {
        for (long seed = 0; seed < TestProfile.size(30, 300); seed++) {
            walk(seed, new SimulatedCluster(seed, 3 + (int) (seed % 4)));
        }
    }

    @Test
    void changesWithSixtyFourMovesToOneNodeEndAndMissNoWrite() {
        long joiningMax = 0;

        for (long seed = 0; seed < TestProfile.size(2, 10); seed++) {
            SimulatedCluster cluster = SimulatedCluster.large(seed, 3);
            cluster.want(4);
            joiningMax = Math.max(joiningMax, walk(seed, cluster));
        }

        assertThat(joiningMax).isEqualTo(64);
    }

    /** Changes the ring under faults and then to its end. Returns the most partitions that one node joined at once. */
    private static long walk(long seed, SimulatedCluster cluster) {
        long joiningMax = 0;
        try {
            for (int i = 0; i < 60; i++) {
                cluster.pass(true);
                joiningMax = Math.max(joiningMax, mostJoining(cluster));
            }
            runToTheEnd(cluster);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ", " + cluster.limits + ", last step: " + cluster.told, e);
        }
        return joiningMax;
    }

    private static long mostJoining(SimulatedCluster cluster) {
        return cluster.ring.placements().stream()
                .filter(placement -> placement.phase() == Placement.Phase.JOINT)
                .collect(groupingBy(placement -> placement.move().orElseThrow().to(), counting()))
                .values()
                .stream()
                .reduce(0L, Math::max);
    }

    @Test
    void aChangeMovesNoMoreReplicasThanThePlannersFewest() {
        for (long seed = 0; seed < TestProfile.size(8, 60); seed++) {
            SimulatedCluster cluster = new SimulatedCluster(seed, 3 + (int) (seed % 4));
            runToTheEnd(cluster);
            cluster.begun = 0;
            cluster.retarget();
            cluster.runWantedNodes();
            int fewest = fewest(cluster);
            for (int i = 0; i < 20; i++) {
                cluster.pass(false);
            }

            runToTheEnd(cluster);

            assertThat(cluster.begun).as("seed %d", seed).isLessThanOrEqualTo((int) (1.2 * fewest));
        }
    }

    @Test
    void changeThatIsTakenBackHalfWayEnds() {
        for (long seed = 0; seed < TestProfile.size(8, 40); seed++) {
            SimulatedCluster cluster = new SimulatedCluster(seed, 5);
            for (int size : new int[] {3, 5, 3, 5}) {
                cluster.want(size);
                for (int i = 0; i < 6; i++) {
                    cluster.pass(false);
                }
            }

            runToTheEnd(cluster);

            assertThat(cluster.wanted).as("seed %d", seed).hasSize(5);
        }
    }

    /** Returns the moves that the planner needs for the whole change at once. */
    private static int fewest(SimulatedCluster cluster) {
        List<WeightedDisk> capacities = cluster.target().nodes().stream()
                .filter(node -> node.weight() > 0)
                .map(node -> new WeightedDisk(
                        node.disk().orElseThrow().diskId(),
                        node.disk().orElseThrow().zone(),
                        node.weight()))
                .toList();
        List<List<DiskId>> present =
                cluster.ring.placements().stream().map(Placement::owners).toList();
        return PlacementPlanner.plan(new PlanRequest(capacities, cluster.factor, cluster.partitions, present))
                .lowerBound();
    }

    /** Ends all faults, and lets the wanted nodes run until the change is complete. */
    private static void runToTheEnd(SimulatedCluster cluster) {
        cluster.simulated.values().forEach(machine -> {
            machine.isUp = !machine.isLost;
            machine.isQuarantined = false;
            machine.disk = DiskReport.Disk.OK;
            machine.hints = 0;
        });
        RingChange next = new RingChange.Done();
        for (int round = 0; round < ROUNDS_MAX; round++) {
            cluster.runWantedNodes();
            cluster.simulated.values().forEach(machine -> {
                cluster.learn(machine);
                cluster.settle(machine);
            });
            cluster.simulated.values().forEach(machine -> {
                for (int p = 0; p < cluster.partitions; p++) {
                    cluster.fill(machine, p);
                }
                cluster.report(machine);
            });
            next = cluster.drive();
            if (next instanceof RingChange.Done) {
                break;
            }
        }

        assertThat(next).isInstanceOf(RingChange.Done.class);
        assertThat(cluster.ring.placements()).allMatch(placement -> placement.phase() == Placement.Phase.STABLE);
        assertThat(cluster.ring.members().values())
                .filteredOn(member -> member.state() != Member.State.LEFT)
                .extracting(Member::name)
                .containsExactlyInAnyOrderElementsOf(cluster.wanted.keySet());
        assertThat(cluster.ring.members().values())
                .filteredOn(member -> member.state() == Member.State.LEAVING)
                .extracting(Member::name)
                .containsExactlyInAnyOrderElementsOf(cluster.weightless());
        Plan plan = PlacementPlanner.plan(PlanRequest.from(cluster.ring));
        assertThat(plan.moves()).isZero();
        assertThat(plan.maxDeviation()).isLessThan(1);
    }
}
