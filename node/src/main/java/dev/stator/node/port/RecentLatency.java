package dev.stator.node.port;

import java.util.Arrays;
import java.util.OptionalLong;

/**
 * A percentile of the last {@code window} latencies. It is computed whenever a quarter of them is new, and more often
 * at the start. Pure; one loop.
 */
public final class RecentLatency {
    private static final int SAMPLES_MIN = 256;

    private final int percent;
    private final long[] window;
    private long count;
    private OptionalLong percentile = OptionalLong.empty();

    public RecentLatency(int percent, int window) {
        this.percent = percent;
        this.window = new long[window];
    }

    /** Begins with a full window of this latency. */
    public RecentLatency assuming(long nanos) {
        Arrays.fill(window, nanos);
        count = window.length;
        percentile = OptionalLong.of(nanos);
        return this;
    }

    public void add(long nanos) {
        window[(int) (count++ % window.length)] = nanos;
        if (count >= SAMPLES_MIN && (count % (window.length / 4) == 0 || Long.bitCount(count) == 1)) {
            long[] sorted = Arrays.copyOf(window, (int) Math.min(count, window.length));
            Arrays.sort(sorted);
            percentile = OptionalLong.of(sorted[sorted.length * percent / 100]);
        }
    }

    /** Empty while there are too few samples. */
    public OptionalLong nanos() {
        return percentile;
    }
}
