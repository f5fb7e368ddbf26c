package dev.stator.operator.plan;

import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the nodes that a pass need not ask again. Passes follow each other quickly while partitions move or a pod is
 * away, and then they wait for few nodes. At all other times a pass asks every node: only such a pass replaces a pod
 * that serves, or finds the store fully replicated.
 */
public final class UnaffectedNodes {
    /** Fewer nodes answer in next to no time. */
    private static final int NODES_MIN = 20;

    private UnaffectedNodes() {}

    /**
     * Returns the names of active members that are in no move, and have settled this very ring without any trouble.
     *
     * @param ready the names of the pods that are ready
     * @param recent the reports that nodes gave a short time ago, by name
     */
    public static Set<String> of(RingState ring, Set<String> ready, Map<String, NodeReport> recent) {
        List<Member> members = Members.present(ring);
        Set<DiskId> moving = new HashSet<>();
        for (Placement placement : ring.placements()) {
            if (placement.phase() != Placement.Phase.STABLE) {
                moving.addAll(placement.writers());
            }
        }
        boolean isWhole = moving.isEmpty() && members.stream().allMatch(member -> ready.contains(member.name()));
        if (isWhole || members.size() < NODES_MIN) {
            return Set.of();
        }
        Set<String> unaffected = new HashSet<>();
        for (Member member : members) {
            NodeReport report = recent.get(member.name());
            if (report != null
                    && member.state() == Member.State.ACTIVE
                    && ready.contains(member.name())
                    && !moving.contains(member.id())
                    && report.diskId().equals(member.id())
                    && hasSettled(report, ring)) {
                unaffected.add(member.name());
            }
        }
        return unaffected;
    }

    private static boolean hasSettled(NodeReport report, RingState ring) {
        return report.quarantine().isEmpty()
                && report.ringHash().equals(ring.hash().toString())
                && report.diskReport()
                        .filter(disk -> disk.settled().equals(ring.epoch()))
                        .isPresent();
    }
}
