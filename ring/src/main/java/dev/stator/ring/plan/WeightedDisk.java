package dev.stator.ring.plan;

import dev.stator.ring.DiskId;
import dev.stator.ring.Member;

/** A node as the planner sees it: its failure domain, and its capacity relative to other nodes. */
public record WeightedDisk(DiskId diskId, String zone, int weight) {
    public WeightedDisk {
        if (zone.isEmpty()) {
            throw new IllegalArgumentException("a node needs a zone: " + diskId);
        }
        if (weight < 1 || weight > Member.MAX_WEIGHT) {
            throw new IllegalArgumentException(
                    "weight of " + diskId + " must be 1.." + Member.MAX_WEIGHT + ", not " + weight);
        }
    }

    public static WeightedDisk of(Member member) {
        return new WeightedDisk(member.id(), member.zone(), member.weight());
    }
}
