package dev.stator.node.message;

import dev.stator.node.version.KeyState;
import dev.stator.node.version.LeafSum;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An answer to the {@link Request} or {@link PartitionRequest} of the same id. */
@ForReleasesWithout(Addition.PROTOCOL_LEVELS)
public sealed interface Reply extends Message {
    RequestId id();

    /** Was the request refused since its sender's placement is too old? */
    default boolean isStale() {
        return this instanceof Refused refused && refused.reason() == Reason.STALE_EPOCH;
    }

    /** One replica's answer to a read, an ask or a write. */
    sealed interface FromReplica extends Reply {}

    /** The replica's state; EMPTY if it does not know the key. The answer to an ask has no bytes. */
    record State(RequestId id, KeyState state) implements FromReplica {}

    /** The replica's state has the digest that the read named; or the client of a forwarded write still waits. */
    record Same(RequestId id) implements FromReplica {}

    record Kept(RequestId id) implements FromReplica {}

    /** Not merged, since bytes of another live version are missing: the sender must send the whole state. */
    record NeedWhole(RequestId id) implements FromReplica {}

    /** The replica did nothing. {@code epoch} is that of its ring. */
    record Refused(RequestId id, Reason reason, long epoch) implements FromReplica {}

    /** The sums of a partition's leaves, by their place in the partition. A missing leaf is zero. */
    record Leaves(RequestId id, Map<Integer, LeafSum> sums) implements Reply {}

    /**
     * The keys on which the two owners differ, up to the key {@code upTo}, or up to the end of the leaf if it is empty.
     */
    record Differences(RequestId id, List<Key> keys, Optional<Key> upTo) implements Reply {}

    /**
     * The keys of which the answering owner holds something else than the question says, or cannot tell.
     *
     * @param sweep the sweep number that this owner has adopted
     */
    record Objections(RequestId id, long sweep, List<Key> keys) implements Reply {}

    /**
     * Whole records of a partition, in the order of positions and keys.
     *
     * @param isLast whether the partition ends here
     */
    record Page(RequestId id, List<KeyRecord> records, boolean isLast) implements Reply {
        public static final int RECORDS_MAX = 4096;

        public Page {
            records = List.copyOf(records);
            if (records.size() > RECORDS_MAX || records.isEmpty() && !isLast) {
                throw new IllegalArgumentException("a page of " + records.size() + " records");
            }
        }

        @Override
        public long valueBytes() {
            return KeyRecord.valueBytes(records);
        }
    }

    /**
     * Records of partitions whose keys have the wanted prefix, in the order of positions and keys, without recent
     * writes.
     *
     * @param upTo the key up to which these are all; empty if they reach the end of the last partition
     */
    record Keys(RequestId id, List<KeyRecord> records, Optional<Key> upTo) implements Reply {
        public Keys {
            records = List.copyOf(records);
            if (records.size() > Page.RECORDS_MAX) {
                throw new IllegalArgumentException(records.size() + " records");
            }
        }

        @Override
        public long valueBytes() {
            return KeyRecord.valueBytes(records);
        }
    }

    record KeyRecord(Key key, KeyState state) {
        /** May this record come after that one in a run? */
        public boolean follows(KeyRecord before) {
            return Long.compareUnsigned(before.key.position(), key.position()) <= 0;
        }

        public static long valueBytes(List<KeyRecord> records) {
            long bytes = 0;
            for (KeyRecord record : records) {
                bytes += record.state().valueBytes();
            }
            return bytes;
        }
    }

    record Outcome(RequestId id, WriteOutcome outcome) implements Reply {}

    /** The receiver of a forwarded write does not coordinate it, and has done nothing. */
    record NotMe(RequestId id, Reason reason, long epoch) implements Reply {}

    enum Reason {
        /**
         * The sender's placement of the partition is older than the replica's. The sender fetches the ring and starts
         * again.
         */
        STALE_EPOCH,
        /** The replica's ring is older than the sender's. The replica fetches the ring. */
        BEHIND,
        /** By both rings, the replica does not own the partition. */
        NOT_OWNER,
        /** The replica cannot read its record. This is no answer, and never "absent". */
        READ_ERROR,
        DISK_FULL,
        CLOCK,
        /** The bytes do not match their hash, or one dot names two contents. */
        DAMAGED,
        BUSY,
        /** The deadline, or the latest moment to start, has passed. */
        LATE,
        /** The node is starting, stopping or quarantined, or it is to coordinate as a fallback and takes no hints. */
        NOT_READY,
        /** The receiver runs an older release that cannot read the request. The sender's own connection says so. */
        UNKNOWN_REQUEST
    }
}
