package dev.stator.ring.change;

/**
 * The limits that the settings of a store put on moves.
 *
 * @param readQuorum R
 * @param writeQuorum W
 * @param maxConcurrentTransfers how many partitions one node copies at a time
 */
public record Limits(int readQuorum, int writeQuorum, int maxConcurrentTransfers) {
    /** How many partitions one node may be joining at a time. The node itself limits how many it fills at once. */
    private static final int JOINING_PARTITIONS_MAX = 64;

    public Limits(int readQuorum, int writeQuorum) {
        this(readQuorum, writeQuorum, JOINING_PARTITIONS_MAX);
    }

    public Limits {
        if (readQuorum < 1 || writeQuorum < 1 || maxConcurrentTransfers < 1) {
            throw new IllegalArgumentException("R, W and maxConcurrentTransfers are at least 1, not " + readQuorum
                    + ", " + writeQuorum + " and " + maxConcurrentTransfers);
        }
    }
}
