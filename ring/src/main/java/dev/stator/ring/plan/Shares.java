package dev.stator.ring.plan;

import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes the target and actual share of each node in all N·Q replicas. The shares sum to 1. */
public final class Shares {
    private Shares() {}

    /**
     * Returns the shares by the weights of the active members, under the planner's caps. Other members have a share of
     * 0.
     */
    public static SortedMap<DiskId, Double> target(RingState ring) {
        PlanRequest request = PlanRequest.from(ring);
        Cluster cluster = new Cluster(request.disks(), request.factor());
        Quotas quotas =
                new Quotas(cluster, new ZoneLimits(cluster, request.factor()), request.factor(), request.partitions());
        double all = (double) request.factor() * request.partitions();
        SortedMap<DiskId, Double> shares = new TreeMap<>();
        ring.members().keySet().forEach(disk -> shares.put(disk, 0.0));
        request.disks()
                .forEach(disk -> shares.put(
                        disk.diskId(), quotas.of(cluster.number(disk.diskId())).value() / all));
        return shares;
    }

    /** Returns the shares in the ring's table. */
    public static SortedMap<DiskId, Double> actual(RingState ring) {
        Map<DiskId, Integer> replicas = new HashMap<>();
        for (Placement placement : ring.placements()) {
            placement.owners().forEach(disk -> replicas.merge(disk, 1, Integer::sum));
        }
        double all = (double) ring.factor() * ring.partitions();
        SortedMap<DiskId, Double> shares = new TreeMap<>();
        ring.members().keySet().forEach(disk -> shares.put(disk, replicas.getOrDefault(disk, 0) / all));
        return shares;
    }
}
