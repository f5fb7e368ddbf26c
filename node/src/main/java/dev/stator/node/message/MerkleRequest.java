package dev.stator.node.message;

import dev.stator.node.version.DottedSet;
import dev.stator.node.version.LeafSum;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;

/**
 * A question by which two owners of a partition find out where they differ (PROTOCOL §5). Differences are then read and
 * written key by key.
 */
public sealed interface MerkleRequest extends PartitionRequest {
    /**
     * "Are your sums these?" Answered by {@link Reply.Leaves}, or by {@link Reply.Same} if the sum of all leaves is
     * {@code root}.
     */
    record CompareLeaves(RequestId id, Fence fence, int partition, LeafSum root) implements MerkleRequest {}

    /**
     * "What are the sums of the parts of this arc?" Answered by {@link Reply.Leaves}, with the low 64 bits of each.
     *
     * @param isSynced whether the sums must have all earlier writes, and none that a power cut could undo
     */
    record CompareParts(RequestId id, Fence fence, int partition, Arc arc, boolean isSynced) implements MerkleRequest {}

    /**
     * "These are my keys on a part of a leaf. Where do you differ?" Answered by {@link Reply.Differences}.
     *
     * @param arc if present, takes the place of the leaf in which it lies
     * @param after the key behind which the part begins; empty for the beginning of the leaf
     * @param keys all keys of the part, in the order of positions and keys
     * @param reachesEnd whether the part goes to the end of the leaf; else it ends with the last key
     */
    record CompareKeys(
            RequestId id,
            Fence fence,
            int partition,
            int leaf,
            Optional<Arc> arc,
            Optional<Key> after,
            List<KeySum> keys,
            boolean reachesEnd)
            implements MerkleRequest {
        public static final int KEYS_MAX = 1024;

        public CompareKeys {
            keys = List.copyOf(keys);
            if (keys.size() > KEYS_MAX || keys.isEmpty() && !reachesEnd) {
                throw new IllegalArgumentException("a stretch of " + keys.size() + " keys");
            }
        }
    }

    /**
     * A step in the purge of old tombstones. Answered by {@link Reply.Objections} (PROTOCOL rules 14 and 28).
     *
     * @param linkSet the hash of the set of linked stores, 0 without links; an owner with another one refuses
     * @param keys with the sums of their live versions, which may no longer be part of the tree
     */
    record CompareTombstones(RequestId id, Fence fence, int partition, long linkSet, PurgeStep step, List<KeySum> keys)
            implements MerkleRequest {
        public static final int KEYS_MAX = 256;

        public CompareTombstones {
            keys = List.copyOf(keys);
            if (keys.size() > KEYS_MAX) {
                throw new IllegalArgumentException(keys.size() + " keys");
            }
        }
    }

    /**
     * "Of this key I know dots of these actors, and none of them is live. Do you know them too, with the same live
     * versions, a record unchanged for as long, and none of the actors in use by you?" Answered by {@link
     * Reply.Objections} (PROTOCOL rule 16).
     *
     * @param sum of the live versions
     * @param isForGood whether a receiver that agrees forgets the dots now
     */
    record ComparePast(
            RequestId id, Fence fence, int partition, Key key, LeafSum sum, DottedSet past, boolean isForGood)
            implements MerkleRequest {}

    record KeySum(Key key, LeafSum sum) {}
}
