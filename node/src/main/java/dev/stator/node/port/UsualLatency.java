package dev.stator.node.port;

import java.util.OptionalLong;

/** The p99 of the last few thousand latencies, to a fifth. Pure; one loop. */
final class UsualLatency {
    private static final int SAMPLES_MIN = 256;
    private static final int SAMPLES_MAX = 16_384;
    /** Each power of two has four buckets. */
    private static final int BUCKET_BITS = 2;

    private final int[] counts = new int[Long.SIZE << BUCKET_BITS];
    private int samples;

    void add(long nanos) {
        long bounded = Math.max(1 << BUCKET_BITS, nanos);
        int shift = Long.SIZE - 1 - Long.numberOfLeadingZeros(bounded) - BUCKET_BITS;
        counts[(shift << BUCKET_BITS) + (int) (bounded >>> shift)]++;
        if (++samples == SAMPLES_MAX) {
            samples = 0;
            for (int bucket = 0; bucket < counts.length; bucket++) {
                counts[bucket] /= 2;
                samples += counts[bucket];
            }
        }
    }

    /** Empty while there are too few samples. */
    OptionalLong p99Nanos() {
        if (samples < SAMPLES_MIN) {
            return OptionalLong.empty();
        }
        int bucket = counts.length - 1;
        for (int slower = counts[bucket]; slower <= samples / 100; slower += counts[bucket]) {
            bucket--;
        }
        int shift = (bucket >> BUCKET_BITS) - 1;
        return OptionalLong.of((long) (bucket - (shift << BUCKET_BITS)) << shift);
    }
}
