package dev.stator.e2e.soak;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Counts what the clients see, for one {@link Sample} after another. Any thread may record. */
final class Traffic {
    private static final int SIGNIFICANT_DIGITS = 2;

    /** @param micros the latencies of all requests, also of failed ones */
    record Interval(Histogram micros, int failures, int contextCharsMax) {}

    private final Recorder micros = new Recorder(SIGNIFICANT_DIGITS);
    private final Histogram allMicros = new Histogram(SIGNIFICANT_DIGITS);
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger contextCharsMax = new AtomicInteger();

    void answered(long nanos) {
        micros.recordValue(nanos / 1_000);
    }

    void failed() {
        failures.incrementAndGet();
    }

    void context(int chars) {
        contextCharsMax.accumulateAndGet(chars, Math::max);
    }

    /** Returns what was recorded since the last call. */
    synchronized Interval take() {
        Histogram interval = micros.getIntervalHistogram();
        allMicros.add(interval);
        return new Interval(interval, failures.getAndSet(0), contextCharsMax.getAndSet(0));
    }

    /** Describes all intervals that were taken. */
    synchronized String summary() {
        return String.format(
                Locale.ROOT,
                "%,d requests; median %.1f ms, p99 %.0f ms, p99.9 %.0f ms, longest %.0f ms",
                allMicros.getTotalCount(),
                allMicros.getValueAtPercentile(50) / 1e3,
                allMicros.getValueAtPercentile(99) / 1e3,
                allMicros.getValueAtPercentile(99.9) / 1e3,
                allMicros.getMaxValue() / 1e3);
    }
}
