package dev.stator.node.link;

import dev.stator.node.compare.Sums;
import dev.stator.node.message.Arc;
import dev.stator.node.port.Change;
import dev.stator.node.version.LeafSum;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes the leaves of two rings comparable. A <i>part</i> is a partition of the finer ring, and so lies within one
 * partition of each. Its <i>arcs</i> are leaves of the coarser ring; the finer ring's leaves add up to them. Pure.
 *
 * @param own the number of partitions here
 * @param other that of the linked store
 */
record Arcs(int own, int other) {
    /** How many parts an own partition has. */
    int partsPerPartition() {
        return parts() / own;
    }

    int ownPartition(int part) {
        return part / partsPerPartition();
    }

    int otherPartition(int part) {
        return part / (parts() / other);
    }

    /** The sums of the arcs of a part, from the leaves of the two partitions that contain it. */
    Sums sums(int part, Map<Integer, LeafSum> ownLeaves, Map<Integer, LeafSum> otherLeaves) {
        return new Sums(Arc.of(part, parts()), perPart(), sums(part, own, ownLeaves), sums(part, other, otherLeaves));
    }

    private Map<Integer, LeafSum> sums(int part, int partitions, Map<Integer, LeafSum> leaves) {
        Map<Integer, LeafSum> sums = new HashMap<>();
        int firstLeaf = part / (parts() / partitions) * Change.LeafId.PER_PARTITION;
        int leavesPerArc = partitions / Math.min(own, other);
        leaves.forEach((leaf, sum) -> {
            int arc = (firstLeaf + leaf) / leavesPerArc - part * perPart();
            if (arc >= 0 && arc < perPart()) {
                sums.merge(
                        arc,
                        sum,
                        (one, more) -> one.isUnknown() || more.isUnknown() ? LeafSum.UNKNOWN : one.plus(more));
            }
        });
        return sums;
    }

    private int parts() {
        return Math.max(own, other);
    }

    private int perPart() {
        return Math.min(own, other) * Change.LeafId.PER_PARTITION / parts();
    }
}
