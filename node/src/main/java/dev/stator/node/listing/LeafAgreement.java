package dev.stator.node.listing;

import dev.stator.node.port.Change.LeafId;
import dev.stator.node.version.LeafSum;
import dev.stator.ring.Key;
import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * Says in which leaves of a partition some owners have the same live versions. A scan that one of them begins
 * afterwards finds each of these versions or a later one, so it answers for all of them. Pure.
 */
final class LeafAgreement {
    private final int partitions;
    private final BitSet differing = new BitSet(LeafId.PER_PARTITION);

    /** @param sums of each owner, by the index of the leaf; a missing one is zero */
    LeafAgreement(Collection<Map<Integer, LeafSum>> sums, int partitions) {
        this.partitions = partitions;
        Map<Integer, LeafSum> first = sums.iterator().next();
        for (int leaf = 0; leaf < LeafId.PER_PARTITION; leaf++) {
            LeafSum wanted = first.getOrDefault(leaf, LeafSum.ZERO);
            for (Map<Integer, LeafSum> other : sums) {
                if (wanted.isUnknown() || !wanted.equals(other.getOrDefault(leaf, LeafSum.ZERO))) {
                    differing.set(leaf);
                }
            }
        }
    }

    /**
     * Do the owners agree on all keys between these two?
     *
     * @param after empty for the beginning of the partition
     * @param upTo empty for its end
     */
    boolean covers(Optional<Key> after, Optional<Key> upTo) {
        int next = differing.nextSetBit(after.map(this::leafOf).orElse(0));
        return next < 0 || next > upTo.map(this::leafOf).orElse(LeafId.PER_PARTITION);
    }

    private int leafOf(Key key) {
        return LeafId.of(key, partitions).leaf();
    }
}
