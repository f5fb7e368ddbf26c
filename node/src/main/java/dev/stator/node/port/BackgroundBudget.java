package dev.stator.node.port;

/**
 * Limits the bytes per second that the background work of a node reads and sends, by the latency of its clients.
 * Without clients there is no limit. Any thread; never blocks for long, and never throws.
 */
public interface BackgroundBudget {
    long UNLIMITED = Long.MAX_VALUE;

    /** A small record costs as much processor time as one of this size. */
    long RECORD_BYTES_MIN = 1 << 10;

    /** The bytes for which records with values of this total size count. */
    static long cost(int records, long valueBytes) {
        return Math.max(records * RECORD_BYTES_MIN, valueBytes);
    }

    /** The latency of clients' requests above which background work always slows down. */
    long targetNanos();

    /**
     * Takes the number of clients' requests that have ended since the last call, how many of them were slow, and how
     * many of those were very slow.
     */
    void observed(int requests, int slow, int verySlow);

    /** Pays for a step of work. Returns how many milliseconds its job must pause, which is a second at most. */
    long spend(long bytes);

    /** Counts a step of a move, which does not pay: it has a share of the node's time instead. */
    void count(long bytes);

    long bytesPerSecond();

    /** Has this node served clients a moment ago? */
    default boolean hasClients() {
        return bytesPerSecond() != UNLIMITED;
    }

    /** Were too many requests slow a moment ago? */
    boolean isBusy();

    /** Were too many requests very slow in the last seconds, so that some may reach their timeout? */
    boolean isOverloaded();

    /** Is there so little background work that the latency of clients is their own? */
    boolean isQuiet();
}
