package dev.stator.ring.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the largest supported clusters: 10,000 nodes, 131,072 partitions. A plan takes a second or two. */
@Tag("ci")
class PlacementPlannerSizeTest {
    private static final int NODES = 10_000;
    private static final int PARTITIONS = 131_072;

    @Test
    void tenThousandNodesInAsManyZonesAsReplicasArePlanned() {
        growAndShrink(3);
    }

    @Test
    void tenThousandNodesInAZoneEachArePlanned() {
        growAndShrink(NODES);
    }

    @Test
    void planAfterManyChangesAtOnceKeepsAllRules() {
        Random random = new Random(4711);
        List<WeightedDisk> before = nodes(2);
        List<WeightedDisk> after = new ArrayList<>();
        for (WeightedDisk disk : before) {
            if (random.nextInt(3) > 0) {
                after.add(new WeightedDisk(disk.diskId(), "y" + random.nextInt(4), 1 + random.nextInt(10_000)));
            }
        }
        Plan first = checked(PlanRequest.initial(before, 3, PARTITIONS));

        checked(new PlanRequest(after, 3, PARTITIONS, first.table()));
    }

    @Test
    void millionPartitionsAreReplannedForAHeavySixthNode() {
        List<WeightedDisk> nodes = new ArrayList<>(nodes(5).subList(0, 5));
        Plan first = checked(PlanRequest.initial(nodes, 3, PlanRequest.MAX_PARTITIONS));
        nodes.add(new WeightedDisk(new DiskId(1, 0), "z9", 10_000));

        Plan second = checked(new PlanRequest(nodes, 3, PlanRequest.MAX_PARTITIONS, first.table()));

        assertThat(second.shares().get(5).load()).isEqualTo(PlanRequest.MAX_PARTITIONS);
        assertThat(second.moves()).isEqualTo(PlanRequest.MAX_PARTITIONS);
    }

    private static void growAndShrink(int zones) {
        List<WeightedDisk> nodes = nodes(zones);
        Plan plan = checked(PlanRequest.initial(nodes, 3, PARTITIONS));
        nodes.add(new WeightedDisk(new DiskId(1, 0), "z0", 400));

        Plan joined = checked(new PlanRequest(nodes, 3, PARTITIONS, plan.table()));
        nodes.remove(1234);
        Plan left = checked(new PlanRequest(nodes, 3, PARTITIONS, joined.table()));

        // the remaining nodes give replicas to the new node and get those of the old one, and exchange none
        assertThat(joined.moves())
                .isLessThanOrEqualTo(joined.shares().get(NODES).load() + zones);
        assertThat(left.moves()).isLessThanOrEqualTo(joined.shares().get(1234).load() + zones);
    }

    private static List<WeightedDisk> nodes(int zones) {
        Random random = new Random(zones);
        List<WeightedDisk> nodes = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            String host = "z" + i % zones + "/h" + i / zones / 2; // of two nodes
            nodes.add(new WeightedDisk(new DiskId(0, i), host, 100 << random.nextInt(3)));
        }
        return nodes;
    }

    private static Plan checked(PlanRequest request) {
        Plan plan = PlacementPlanner.plan(request);
        PlanChecks.check(request, plan, request.disks().size() + " nodes");
        return plan;
    }
}
