package dev.stator.ring.change;

/**
 * The limits that the settings of a store put on moves.
 *
 * @param readQuorum R
 * @param writeQuorum W
 * @param joiningPartitionsMax how many partitions one node may be joining at a time. Their writes go to one more owner
 *     meanwhile. The node itself limits how many it fills at once.
 */
public record Limits(int readQuorum, int writeQuorum, int joiningPartitionsMax) {
    /** A node fills small partitions faster than rings follow each other, so many moves begin in each ring. */
    private static final int JOINING_PARTITIONS_MAX = 64;

    /** The limits of every real store. Only tests with few partitions choose a lower number of moves. */
    public Limits(int readQuorum, int writeQuorum) {
        this(readQuorum, writeQuorum, JOINING_PARTITIONS_MAX);
    }

    public Limits {
        if (readQuorum < 1 || writeQuorum < 1 || joiningPartitionsMax < 1) {
            throw new IllegalArgumentException("R, W and joiningPartitionsMax are at least 1, not " + readQuorum + ", "
                    + writeQuorum + " and " + joiningPartitionsMax);
        }
    }
}
