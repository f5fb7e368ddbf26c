package dev.stator.node.rollback;

import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.Optional;

/**
 * Finds out whether a disk has missed steps of the ring that need its node (PROTOCOL rule 20). A node copies a
 * partition before it owns it, and seals itself before it has left, and each ring is on its disk before it acts on it.
 * So a disk without such a step was put back to a time before it. Pure.
 */
final class RingGap {
    private RingGap() {}

    /**
     * Returns the gap in words, if there is one.
     *
     * @param before the newest ring on this disk until now
     */
    static Optional<String> between(RingState before, RingState next, DiskId self) {
        int unknown = 0;
        for (int partition = 0; partition < next.partitions(); partition++) {
            if (next.placement(partition).readers().contains(self)
                    && !before.placement(partition).writers().contains(self)) {
                unknown++;
            }
        }
        String what = unknown > 0
                ? "holds " + unknown + " partitions that its disk never had"
                : hasLeft(next, self) && isActive(before, self) ? "has left, but its disk has no record of that" : "";
        return what.isEmpty()
                ? Optional.empty()
                : Optional.of("ring " + next.epoch() + " says that this node " + what + ": the disk, with ring "
                        + before.epoch() + ", was rolled back");
    }

    /** A node that was removed by force has left without a step of its own. */
    private static boolean hasLeft(RingState ring, DiskId diskId) {
        return isIn(Member.State.LEFT, ring, diskId) && !ring.removed().contains(diskId);
    }

    private static boolean isActive(RingState ring, DiskId diskId) {
        return isIn(Member.State.ACTIVE, ring, diskId);
    }

    private static boolean isIn(Member.State state, RingState ring, DiskId diskId) {
        return ring.member(diskId).filter(member -> member.state() == state).isPresent();
    }
}
