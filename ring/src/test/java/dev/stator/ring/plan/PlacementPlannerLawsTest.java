package dev.stator.ring.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import dev.stator.testkit.TestProfile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the promises of a plan with thousands of random clusters. A failure prints its seed and step. */
class PlacementPlannerLawsTest {
    private static final int STEPS = 4;

    @Test
    void smallClustersArePlannedWithTheFewestPossibleMoves() {
        for (long seed = 0; seed < TestProfile.size(200, 2_000); seed++) {
            RandomCluster cluster = new RandomCluster(seed, 4, 5, 8);
            List<List<DiskId>> present = seed % 4 == 0 ? cluster.anyTable() : List.of();
            for (int step = 1; step <= STEPS; step++) {
                PlanRequest request = new PlanRequest(cluster.disks(), cluster.factor, cluster.partitions, present);
                String story = "seed " + seed + " step " + step;

                Plan plan = PlacementPlanner.plan(request);

                PlanChecks.check(request, plan, story);
                if (seed % 4 < 2) { // the other way to find out takes longer than planning
                    int fewest = FewestMoves.of(request);
                    assertThat(plan.moves()).as(story).isEqualTo(fewest);
                    assertThat(plan.lowerBound()).as(story).isEqualTo(fewest);
                }
                present = plan.table();
                cluster.change(3);
            }
        }
    }

    @Test
    void middlingClustersKeepAllRulesThroughJoinsLeavesAndEdits() {
        for (long seed = 10_000; seed < 10_000 + TestProfile.size(12, 200); seed++) {
            RandomCluster cluster = new RandomCluster(seed, 7, 10, 60);
            List<List<DiskId>> present = seed % 4 == 0 ? cluster.anyTable() : List.of();
            for (int step = 1; step <= STEPS; step++) {
                PlanRequest request = new PlanRequest(cluster.disks(), cluster.factor, cluster.partitions, present);

                Plan plan = PlacementPlanner.plan(request);

                PlanChecks.check(request, plan, "seed " + seed + " step " + step);
                present = plan.table();
                cluster.change(seed % 2 == 0 ? 2 : 60);
            }
        }
    }

    @Test
    void planningAgainChangesNothing() {
        for (long seed = 20_000; seed < 20_000 + TestProfile.size(30, 300); seed++) {
            RandomCluster cluster = new RandomCluster(seed, 5, 8, 20);
            Plan plan = PlacementPlanner.plan(PlanRequest.initial(cluster.disks(), cluster.factor, cluster.partitions));

            Plan again = PlacementPlanner.plan(
                    new PlanRequest(cluster.disks(), cluster.factor, cluster.partitions, plan.table()));

            assertThat(again.table()).as("seed %d", seed).isEqualTo(plan.table());
            assertThat(again.moves()).as("seed %d", seed).isZero();
        }
    }

    @Test
    void theOrderInWhichNodesAreListedDoesNotMatter() {
        for (long seed = 30_000; seed < 30_000 + TestProfile.size(30, 300); seed++) {
            RandomCluster cluster = new RandomCluster(seed, 5, 8, 20);
            List<List<DiskId>> present = cluster.anyTable();
            List<WeightedDisk> shuffled = new ArrayList<>(cluster.disks());
            Collections.shuffle(shuffled, new Random(seed));

            Plan plan = PlacementPlanner.plan(
                    new PlanRequest(cluster.disks(), cluster.factor, cluster.partitions, present));
            Plan other = PlacementPlanner.plan(new PlanRequest(shuffled, cluster.factor, cluster.partitions, present));

            assertThat(other).as("seed %d", seed).isEqualTo(plan);
        }
    }
}
