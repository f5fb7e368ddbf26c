package dev.stator.node.antientropy;

/**
 * Decides how long the background pass of one shard pauses, and what it takes from the node's budget. Pure.
 *
 * <ol>
 *   <li>The pass pauses for a second after each MiB and after each partition. More than {@value #SHARDS_AT_FULL_PACE}
 *       shards share the pace of that many. While users wait, pauses are {@value #BUSY_FACTOR} times as long.
 *   <li>All pauses of a pass take four days at most, however large the store is.
 *   <li>Each byte of garbage lets the pass read {@value #BYTES_PER_GARBAGE} bytes without a pause. So it never pauses
 *       where that share of the records is due, and a few tombstones do not make it read a large disk at full speed.
 *   <li>Each byte that is written and will become garbage pays for {@value #WORK_PER_WRITTEN} bytes of that work, in
 *       place of the budget. Otherwise users who keep the budget small would fill the disk faster than it is purged.
 * </ol>
 */
final class PassPace {
    static final long PAUSE_MILLIS = 1_000;

    private static final long PAUSES_MILLIS_MAX = 4 * 24 * 3_600_000L;
    private static final long STEP_BYTES = 1 << 20;
    private static final int SHARDS_AT_FULL_PACE = 4;
    private static final int BUSY_FACTOR = 8;
    private static final int BYTES_PER_GARBAGE = 32;
    private static final int WORK_PER_WRITTEN = 32;
    private static final long EARNED_BYTES_MAX = 32 << 20;

    /** Owners read and write garbage about this often for one step towards its purge. */
    private static final int GARBAGE_COST = 4;

    private final double shardFactor;
    private long unpaidBytes; // negative while garbage has paid in advance
    private double unpaidShare;
    private long writtenBytes;
    private long earnedBytes;

    PassPace(int shards) {
        this.shardFactor = Math.max(1, (double) shards / SHARDS_AT_FULL_PACE);
    }

    /** The pause after a failure, and each of the pauses between two passes. */
    static long idleMillis(boolean isBusy) {
        return isBusy ? BUSY_FACTOR * PAUSE_MILLIS : PAUSE_MILLIS;
    }

    /**
     * The pass has read a page.
     *
     * @param garbageBytes the size of the records that the pass can bring nearer to their purge, read or not
     * @param share the part of the whole pass that the page covers, 0 to 1
     */
    void read(long bytes, long garbageBytes, double share) {
        unpaidBytes = Math.max(-STEP_BYTES, unpaidBytes + bytes - BYTES_PER_GARBAGE * garbageBytes);
        unpaidShare = unpaidBytes < 0 ? 0 : unpaidShare + share;
    }

    /**
     * What the budget pays for the page that was read last.
     *
     * @param allWrittenBytes the future garbage that the shard has written since its start
     */
    long budgetBytes(long bytes, long garbageBytes, long allWrittenBytes) {
        earnedBytes = Math.min(EARNED_BYTES_MAX, earnedBytes + WORK_PER_WRITTEN * (allWrittenBytes - writtenBytes));
        writtenBytes = allWrittenBytes;
        long cost = bytes + GARBAGE_COST * garbageBytes;
        long free = isHurried() ? Math.min(cost, earnedBytes) : 0;
        earnedBytes -= free;
        return cost - free;
    }

    /** Has garbage paid for the next page? */
    boolean isHurried() {
        return unpaidBytes < 0;
    }

    /** Takes the pause that is due; 0 if none is. */
    long pauseMillis(boolean isPartitionOver, boolean isBusy) {
        if (unpaidBytes < (isPartitionOver ? 0 : STEP_BYTES)) {
            return 0;
        }
        double usual = idleMillis(isBusy) * Math.max(1, shardFactor * unpaidBytes / STEP_BYTES);
        long millis = (long) Math.min(usual, PAUSES_MILLIS_MAX * unpaidShare);
        restart();
        return millis;
    }

    /** Forgets what was read. Garbage of one pass does not hurry the next one. */
    void restart() {
        unpaidBytes = 0;
        unpaidShare = 0;
    }
}
