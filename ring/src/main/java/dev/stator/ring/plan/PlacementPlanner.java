package dev.stator.ring.plan;

import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Plans which nodes should own which partitions (Dynamo §6.2's third strategy, with the owners chosen instead of walked
 * to). It is called for the first ring, and by {@code NextRing}, which turns the difference to the present ring into
 * moves. Pure: equal requests give equal plans on every machine, for any order of the nodes.
 *
 * <ol>
 *   <li>{@link ZoneLimits}: how many owners of a partition each zone may and must have. A host has one at most.
 *   <li>{@link Quotas}: how many replicas each node should hold, by weight under those limits. Exact fractions.
 *   <li>{@link #keepOwners}: all replicas stay where the spread allows it.
 *   <li>{@link Rounding}: quotas become whole numbers, in favour of nodes that hold that many replicas already.
 *   <li>{@link RepairPaths}, as far as they cost no move: replicas are rearranged until no more of them can stay.
 *   <li>{@link DirectAssignment}: vacant slots and surplus replicas go directly to nodes below their quota.
 *   <li>{@link RepairPaths} again, for the rest, the cheapest first. No other table has fewer moves.
 *   <li>{@link FirstOwners}: the first owner of each partition, which coordinates.
 * </ol>
 *
 * <p>A plan always reaches every quota and violates no zone, because that is always possible: a partition that gave
 * quota/Q of a replica to every node would keep every limit, and a flow with whole limits has a whole solution.
 */
public final class PlacementPlanner {
    private PlacementPlanner() {}

    public static Plan plan(PlanRequest request) {
        Cluster cluster = new Cluster(request.disks(), request.factor());
        ZoneLimits spread = new ZoneLimits(cluster, request.factor());
        Quotas quotas = new Quotas(cluster, spread, request.factor(), request.partitions());
        Draft draft =
                new Draft(cluster, spread, quotas, request.factor(), request.partitions(), present(request, cluster));

        keepOwners(draft, quotas);
        draft.roundQuotas();
        RepairPaths.repairWithoutMoves(draft);
        int lowerBound = DirectAssignment.out(draft);
        lowerBound += RepairPaths.repair(draft);
        FirstOwners.assign(draft);
        return report(draft, quotas, spread, lowerBound);
    }

    /** Returns the first ring of a cluster, epoch 1. Its ACTIVE members own the partitions. */
    public static RingState firstRing(String clusterId, List<Member> members, int factor, int partitions) {
        List<WeightedDisk> disks = members.stream()
                .filter(member -> member.state() == Member.State.ACTIVE)
                .map(WeightedDisk::of)
                .toList();
        return plan(PlanRequest.initial(disks, factor, partitions)).toRing(clusterId, RingEpoch.NONE.next(), members);
    }

    private static int[] present(PlanRequest request, Cluster cluster) {
        int[] present = new int[request.partitions() * request.factor()];
        Arrays.fill(present, -1);
        int slot = 0;
        for (List<DiskId> owners : request.present()) {
            for (DiskId owner : owners) {
                present[slot++] = cluster.number(owner);
            }
        }
        return present;
    }

    private static Plan report(Draft draft, Quotas quotas, ZoneLimits spread, int lowerBound) {
        Cluster cluster = draft.cluster();
        int[] firsts = new int[cluster.size()];
        int zoneViolations = 0;
        int nodeViolations = 0;
        List<List<DiskId>> table = new ArrayList<>(draft.partitions());
        for (int partition = 0; partition < draft.partitions(); partition++) {
            DiskId[] owners = new DiskId[draft.factor()];
            int[] nodes = new int[draft.factor()];
            for (int i = 0; i < nodes.length; i++) {
                int slot = draft.firstSlot(partition) + i;
                nodes[i] = draft.owner(slot);
                owners[i] = cluster.diskId(nodes[i]);
            }
            firsts[nodes[0]]++;
            zoneViolations += spread.isKeptBy(nodes, cluster) ? 0 : 1;
            nodeViolations += ZoneLimits.areApart(nodes, node -> node) ? 0 : 1;
            table.add(List.of(owners));
        }
        double[] firstTargets = FirstOwners.targets(draft);
        List<Plan.Share> shares = new ArrayList<>(cluster.size());
        for (int node = 0; node < cluster.size(); node++) {
            shares.add(new Plan.Share(
                    cluster.diskId(node), quotas.of(node).value(), draft.load(node), firstTargets[node], firsts[node]));
        }
        return new Plan(draft.factor(), table, shares, draft.moves(), lowerBound, zoneViolations, nodeViolations);
    }

    /**
     * Copies the present table into an empty draft, as far as the spread allows. Owners that are gone, and surplus
     * owners in a zone, leave vacant slots. Of the owners in such a zone, the nodes furthest above their quota go
     * first, since they must give replicas away in any case.
     */
    private static void keepOwners(Draft draft, Quotas quotas) {
        int[] claims = claims(draft);
        List<Integer> row = new ArrayList<>();
        for (int partition = 0; partition < draft.partitions(); partition++) {
            row.clear();
            int first = draft.firstSlot(partition);
            for (int slot = first; slot < first + draft.factor(); slot++) {
                if (draft.present(slot) >= 0) {
                    row.add(slot);
                }
            }
            row.sort(Comparator.comparingDouble(slot ->
                    claims[draft.present(slot)] - quotas.of(draft.present(slot)).value()));
            for (int slot : row) {
                int node = draft.present(slot);
                if (draft.admits(slot, node)) {
                    draft.replace(slot, node);
                } else {
                    claims[node]--;
                }
            }
        }
    }

    private static int[] claims(Draft draft) {
        int[] claims = new int[draft.cluster().size()];
        for (int slot = 0; slot < draft.slots(); slot++) {
            if (draft.present(slot) >= 0) {
                claims[draft.present(slot)]++;
            }
        }
        return claims;
    }
}
