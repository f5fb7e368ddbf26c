package dev.stator.node.message;

/** What a node may still be sent (PROTOCOL §5, rule 20). Each state refuses more than the one before. */
public enum DiskState {
    OK,

    /** From 85 %: no incoming transfers, and hints only where no other fallback has more room. */
    FILLING,

    /** From 92 %: the node coordinates no puts, except nested patches. */
    SCARCE,

    /** From 95 %: the node takes no copies of puts. They go to fallbacks. */
    FULL,

    /** Quarantine, since the disk may have been rolled back: the node serves, counts and sends nothing. */
    IN_DOUBT;

    public boolean takesWrites() {
        return compareTo(FULL) < 0;
    }

    /** Deletes, and merges that shrink, use a reserve. */
    public boolean takesDeletes() {
        return compareTo(IN_DOUBT) < 0;
    }
}
