package dev.stator.node.antientropy;

import dev.stator.node.version.AgeLimits;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Placement;

/**
 * The next step for a record that may hold only old tombstones (PROTOCOL rule 14), checked in this order. Pure.
 *
 * <p>A key goes by proof, never by age. After the owners' agreement, all members must drain two further sweep numbers,
 * so that none of them holds anything older. One number is not enough: a node may have been one ahead of the owners
 * when it took in data that they did not know.
 */
enum PurgeDecision {
    /** The record has a value that has not expired long ago, or a young tombstone. */
    KEEP,
    /** The tombstones are old. The record leaves the Merkle tree, here as on all owners. */
    LEAVE_TREE,
    /** The owners must agree on the tombstones, for the first time or after a change of placement. */
    AGREE,
    /** The owners agree. Some members have not yet drained all older data. */
    WAIT,
    /** Nothing older is left anywhere. The key goes, if all owners still have the same record. */
    PURGE;

    /** How many sweep numbers after the agreement must be drained. */
    private static final int SWEEPS = 2;

    /**
     * @param drained the largest sweep number that every member reports as drained
     */
    static PurgeDecision of(StoredRecord record, Placement placement, AgeLimits limits, long drained) {
        if (!record.state().isOld(limits)) {
            return KEEP;
        }
        if (!(record.mark() instanceof Mark.OldTombstones old)) {
            return LEAVE_TREE;
        }
        // a joining owner may not have the tombstones yet
        if (placement.phase() != Placement.Phase.STABLE) {
            return WAIT;
        }
        if (!old.isAgreed() || old.placementVersion() != placement.version()) {
            return AGREE;
        }
        return isDrained(old, drained) ? PURGE : WAIT;
    }

    static boolean isDrained(Mark.OldTombstones agreed, long drained) {
        return drained >= sweepNeeded(agreed);
    }

    static long sweepNeeded(Mark.OldTombstones agreed) {
        return agreed.sweep() + SWEEPS;
    }
}
