package dev.stator.ring.plan;

import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The input of the planner: the nodes that should own partitions, N, Q, and the present table.
 *
 * @param factor N, the owners of every partition; there must be at least as many nodes
 * @param present the owners per partition, or an empty list where nothing is placed yet. It may break every rule: name
 *     nodes that are gone, or put two owners into one zone
 */
public record PlanRequest(List<WeightedDisk> disks, int factor, int partitions, List<List<DiskId>> present) {
    public static final int MAX_PARTITIONS = 1 << 20;

    public PlanRequest {
        disks = List.copyOf(disks);
        present = List.copyOf(present);
        if (factor < 1) {
            throw new IllegalArgumentException("the factor is at least 1, not " + factor);
        }
        if (partitions < 1 || partitions > MAX_PARTITIONS) {
            throw new IllegalArgumentException("partitions must be 1.." + MAX_PARTITIONS + ", not " + partitions);
        }
        Set<DiskId> distinct = new HashSet<>();
        for (WeightedDisk disk : disks) {
            if (!distinct.add(disk.diskId())) {
                throw new IllegalArgumentException("a node is listed twice: " + disk.diskId());
            }
        }
        if (disks.size() < factor) {
            throw new IllegalArgumentException("a factor of " + factor + " needs as many nodes, not " + disks.size());
        }
        if (!present.isEmpty() && present.size() != partitions) {
            throw new IllegalArgumentException(
                    "the present table has " + present.size() + " partitions, not " + partitions);
        }
        for (List<DiskId> owners : present) {
            if (owners.size() != factor) {
                throw new IllegalArgumentException("the factor is " + factor + ", not that of " + owners);
            }
        }
    }

    /** Returns a request for a first placement. */
    public static PlanRequest initial(List<WeightedDisk> disks, int factor, int partitions) {
        return new PlanRequest(disks, factor, partitions, List.of());
    }

    /**
     * Returns a request for the ACTIVE members of a ring. LEAVING and removed members lose all replicas. A begun move
     * counts as made.
     */
    public static PlanRequest from(RingState ring) {
        List<WeightedDisk> disks = ring.members().values().stream()
                .filter(member ->
                        member.state() == Member.State.ACTIVE && !ring.removed().contains(member.id()))
                .map(WeightedDisk::of)
                .toList();
        List<List<DiskId>> present =
                ring.placements().stream().map(Placement::newOwners).toList();
        return new PlanRequest(disks, ring.factor(), ring.partitions(), present);
    }
}
