package dev.stator.node.message;

import dev.stator.node.version.CausalContext;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;

/**
 * How a write ended: done, provably not applied, or unknown (PROTOCOL §2). An unknown outcome is never reported as a
 * failure.
 */
@ForReleasesWithout(Addition.PROTOCOL_LEVELS)
public sealed interface WriteOutcome {
    /**
     * W distinct disks hold the write.
     *
     * @param context what the client has now seen
     * @param identity of the write, and the ETag if the key shows only this version; after a patch or a touch, the ETag
     * @param siblings how many versions the key shows at the coordinator
     * @param owners how many of the disks are owners'; {@code hinted} counts the others
     * @param renewedUntil after a renewal, when the first value that the key shows expires, or {@link Sibling#NEVER};
     *     0 after other writes
     */
    record Written(
            CausalContext context,
            WriteIdentity identity,
            int siblings,
            int owners,
            int hinted,
            int required,
            long renewedUntil)
            implements WriteOutcome {
        public Written(
                CausalContext context, WriteIdentity identity, int siblings, int owners, int hinted, int required) {
            this(context, identity, siblings, owners, hinted, required, 0);
        }
    }

    /** A read quorum shows no value, so the touch wrote nothing. */
    record NothingToRenew() implements WriteOutcome {}

    /** None of the asked owners knows the key, so the delete wrote nothing (PROTOCOL rule 19). */
    record NothingToDelete(int asked) implements WriteOutcome {}

    record ConditionFailed() implements WriteOutcome {}

    /** The key has too many versions, and the write would add to them (PROTOCOL rule 13). Nothing was written. */
    record TooManySiblings(int siblings, long bytes) implements WriteOutcome {}

    /** The values behind the hash in the context have changed (PROTOCOL rule 6). Nothing was written. */
    record ContextOutdated() implements WriteOutcome {}

    /** The key has a value that a put wrote, and so no fields to patch (PROTOCOL rule 37). Nothing was written. */
    record PlainValue() implements WriteOutcome {}

    /** A LastWriteWins store has no fields. Nothing was written. */
    record NoPatches() implements WriteOutcome {}

    /** The patch would give the object so many fields and bytes, which is beyond a limit. Nothing was written. */
    record ObjectTooLarge(int fields, int bytes, int bytesMax) implements WriteOutcome {}

    /** Provably not applied: only {@code available} of the {@code required} nodes or answers were there. */
    record Rejected(Why why, int available, int required) implements WriteOutcome {}

    /** Written or sent, but fewer than W nodes acknowledged it in time. It may be applied or not. */
    record Indeterminate(int acks, int required) implements WriteOutcome {}

    enum Why {
        TOO_FEW_STORES,
        CONDITION_UNCHECKED,
        OVERLOADED,
        LATE,
        DISK_FULL,
        NO_COORDINATOR,
        /** The node has no ring yet, or is starting or stopping. */
        NOT_READY,
        /** Owners run an older release that does not know the request. */
        OLDER_RELEASE
    }
}
