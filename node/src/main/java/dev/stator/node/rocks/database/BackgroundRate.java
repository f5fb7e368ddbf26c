package dev.stator.node.rocks.database;

/**
 * Decides how many bytes a second flushes and compactions may write. Without a limit each of them takes a whole core
 * and the disk for up to seconds, and requests queue behind it. The limit is the largest of these:
 *
 * <ul>
 *   <li>Twice what they have written on average. So they work half of the time, however much they write for each byte
 *       of a value, and the limit of a long job keeps growing until it no longer holds the job back.
 *   <li>Four times the recent rate of writes to the log, so that flushes keep up with a sudden load.
 *   <li>A floor.
 * </ul>
 *
 * A node without writes has no limit, and neither has one whose writes RocksDB delays.
 */
final class BackgroundRate {
    static final long UNLIMITED = 1L << 40;
    static final long FLOOR = 16 << 20;

    private static final double AVERAGE_FACTOR = 2;
    private static final double AVERAGE_SECONDS = 20;
    private static final double LOGGED_FACTOR = 4;
    private static final double LOGGED_SECONDS = 2;
    private static final double IDLE_SECONDS = 1;

    private double averagePerSecond;
    private double loggedPerSecond;
    private double secondsWithoutWrites = IDLE_SECONDS;

    /**
     * Takes what has happened since the last call, and returns the limit.
     *
     * @param isBehind whether RocksDB delays or stops writes
     */
    long after(double seconds, long backgroundBytes, long loggedBytes, boolean isBehind) {
        double kept = Math.exp(-seconds / AVERAGE_SECONDS);
        averagePerSecond = kept * averagePerSecond + (1 - kept) * backgroundBytes / seconds;
        loggedPerSecond = Math.max(loggedBytes / seconds, loggedPerSecond * Math.exp(-seconds / LOGGED_SECONDS));
        secondsWithoutWrites = loggedBytes > 0 ? 0 : secondsWithoutWrites + seconds;
        if (isBehind || isIdle()) {
            return UNLIMITED;
        }
        return (long) Math.max(FLOOR, Math.max(AVERAGE_FACTOR * averagePerSecond, LOGGED_FACTOR * loggedPerSecond));
    }

    boolean isIdle() {
        return secondsWithoutWrites >= IDLE_SECONDS;
    }
}
