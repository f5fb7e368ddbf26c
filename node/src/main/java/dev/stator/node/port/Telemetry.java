package dev.stator.node.port;

/** Metrics and warnings of the protocol packages. On the shard's loop; never blocks or throws. */
public interface Telemetry {
    /** A client's request has ended. */
    void request(Operation operation, Ending ending, long nanos);

    /** The number of versions that a get has returned. */
    void siblings(int count);

    void count(Counter counter);

    /** Logs a warning for the administrator, with key=value pairs. Never per request. */
    void warn(String message);

    enum Operation {
        GET,
        PUT,
        DELETE,
        TOUCH
    }

    enum Ending {
        OK,
        NOT_FOUND,
        CONDITION_FAILED,
        TOO_MANY_SIBLINGS,
        /** The write does not suit its key or its store, such as a patch of a plain value. It raises no alert. */
        CLIENT_ERROR,
        /** The store could not take the write. */
        REJECTED,
        SHED,
        INDETERMINATE,
        QUORUM_NOT_MET
    }

    enum Counter {
        /** A read has asked more replicas, since the first ones did not answer within the hedge time. */
        HEDGE,
        READ_REPAIR,
        FORWARD,
        STALE_EPOCH,
        NEED_WHOLE,
        SAME_WRITE,
        /** A write was not decided or not forwarded, since its client had given up. */
        WRITE_ABANDONED,
        /** A context or state contained a dot above this node's own counter (PROTOCOL rule 3): stays 0. */
        DOT_AMNESIA,
        /** Two different values had the same dot: stays 0. */
        DOT_CONFLICT,
        /** A value did not match its hash. */
        CORRUPT,
        READ_ERROR,
        WRITE_ERROR,
        SHED,
        RING_REFUSED,
        /** A node that does not own the key has coordinated its write, since no owner could be reached. */
        FALLBACK,
        /** The node has kept a hint for an owner out of reach. */
        HINT_KEPT,
        /** The node has refused a hint, since its limit was reached, or its hints were not counted yet. */
        HINT_REFUSED,
        /** The node has sent a hint to one of its owners. */
        HINT_SENT,
        /** The node has deleted a hint, since all owners hold its record. */
        HINT_HOME,
        /** W owners hold the record of a hint, which is BEST_EFFORT from then on. */
        HINT_WEAK,
        /** The node has deleted a BEST_EFFORT hint, since its owner had been away for hours. */
        HINT_EXPIRED,
        /** The node has purged the tombstones of a key, since no node holds anything older (PROTOCOL rule 14). */
        PURGED,
        /** The node has deleted the expired values of a key, since its disk fills up (PROTOCOL rule 21). */
        EXPIRED_DELETED,
        /** The node has pruned dots of former actors, since no node holds a write of theirs (PROTOCOL rule 16). */
        PRUNED,
        /** Two owners have compared a partition and repaired the differences. */
        TREE_EXCHANGE,
        /** Anti-entropy has repaired a key that differed. */
        TREE_DIFFERENCE,
        /** A leaf was not the sum of its records, and was corrected: stays 0. */
        LEAF_REBUILT,
        /** The sum of a leaf was computed again, since one of its records or the sum itself could not be read. */
        LEAF_COUNTED,
        /** A damaged record was replaced by the state of the other owners, or damaged metadata by its record's. */
        RECORD_HEALED,
        /** Another node had to coordinate a put, since this node's disk is almost full. */
        DISK_SCARCE,
        /** Another node had to coordinate a write, since this node's clock is wrong (PROTOCOL rule 17). */
        CLOCK_OFF,
        /** The node has refused a copy, since its disk is full. */
        DISK_FULL,
        /** A live peer was marked as slow or failing; reads ask it last from then on. */
        PEER_SLOW,
        /** A bug has prevented the answer to a request: stays 0. */
        ANSWER_FAILED,
        /** An HTTP/2 connection was closed, since its client had cancelled too many requests. */
        HTTP2_FLOOD,
        /** The node has accepted a batch. */
        BATCH,
        /** An operation of a batch was not run, for lack of time or room. */
        BATCH_OPERATION_NOT_RUN
    }
}
