package dev.stator.cli.data;

/**
 * Decides how many clients an import uses: one, and one more for each 4,000 keys that the store takes in a second. A
 * client can send more than that, so the number grows while the clients are the limit. A slow store keeps one client,
 * since more requests at a time would only time out. Pure: callers pass in the time.
 */
final class ClientCount {
    static final long PERIOD_NANOS = 2_000_000_000L;
    private static final long KEYS_PER_CLIENT_AND_SECOND = 4_000;

    /** Values of this size take about as long to send as one more key. */
    private static final long BYTES_PER_KEY = 8 << 10;

    private final int max;
    private int count = 1;
    private long begunNanos;
    private long weight;

    ClientCount(int max, long nowNanos) {
        this.max = max;
        this.begunNanos = nowNanos;
    }

    /** Counts keys that have found room, and returns the number of clients from now on. */
    synchronized int after(int keys, long bytes, long nowNanos) {
        weight += keys + bytes / BYTES_PER_KEY;
        if (nowNanos - begunNanos >= PERIOD_NANOS) {
            double perSecond = weight * 1e9 / (nowNanos - begunNanos);
            count = (int) Math.min(max, 1 + perSecond / KEYS_PER_CLIENT_AND_SECOND);
            begunNanos = nowNanos;
            weight = 0;
        }
        return count;
    }
}
