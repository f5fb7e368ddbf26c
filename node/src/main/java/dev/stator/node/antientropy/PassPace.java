package dev.stator.node.antientropy;

/**
 * Decides how long the background pass of one shard pauses, and what it takes from the node's budget. Pure.
 *
 * <ol>
 *   <li>The pass pauses for a second after each MiB and after each partition. More than {@value #SHARDS_AT_FULL_PACE}
 *       shards share the pace of that many. While clients wait, pauses are {@value #BUSY_FACTOR} times as long.
 *   <li>All pauses of a pass take four days at most, however large the store is.
 *   <li>Each byte of garbage lets the pass read {@value #BYTES_PER_GARBAGE} bytes without a pause. So it never pauses
 *       where that share of the records is due, and a few tombstones do not make it read a large disk at full speed.
 *   <li>For each byte that is written and will become garbage, {@value #WORK_PER_WRITTEN} bytes of that work are exempt
 *       from the budget. Otherwise clients that keep the budget small would fill the disk faster than it is purged.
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
    private static final long EXEMPT_BYTES_MAX = 32 << 20;

    /** Owners read and write garbage about this often for one step towards its purge. */
    private static final int GARBAGE_COST = 4;

    private final double shardFactor;

    /** What was read since the last pause, less what garbage allows. It is negative if that allows more. */
    private long pacedBytes;

    /** The part of the whole pass that these bytes stand for. */
    private double pacedShare;

    private long writtenBytes;

    /** The work that recent writes still exempt from the budget. */
    private long exemptBytes;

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
        pacedBytes = Math.max(-STEP_BYTES, pacedBytes + bytes - BYTES_PER_GARBAGE * garbageBytes);
        pacedShare = pacedBytes < 0 ? 0 : pacedShare + share;
    }

    /**
     * Returns the bytes that the last page takes from the budget.
     *
     * @param allWrittenBytes the future garbage that the shard has written since its start
     */
    long budgetBytes(long bytes, long garbageBytes, long allWrittenBytes) {
        exemptBytes = Math.min(EXEMPT_BYTES_MAX, exemptBytes + WORK_PER_WRITTEN * (allWrittenBytes - writtenBytes));
        writtenBytes = allWrittenBytes;
        long cost = bytes + GARBAGE_COST * garbageBytes;
        long free = isHurried() ? Math.min(cost, exemptBytes) : 0;
        exemptBytes -= free;
        return cost - free;
    }

    /** Has the pass met so much garbage that it reads the next page without a pause? */
    boolean isHurried() {
        return pacedBytes < 0;
    }

    /** Takes the pause that is due; 0 if none is. */
    long pauseMillis(boolean isPartitionOver, boolean isBusy) {
        if (pacedBytes < (isPartitionOver ? 0 : STEP_BYTES)) {
            return 0;
        }
        double usual = idleMillis(isBusy) * Math.max(1, shardFactor * pacedBytes / STEP_BYTES);
        long millis = (long) Math.min(usual, PAUSES_MILLIS_MAX * pacedShare);
        restart();
        return millis;
    }

    /** Forgets what was read. Garbage of one pass does not hurry the next one. */
    void restart() {
        pacedBytes = 0;
        pacedShare = 0;
    }
}
