package dev.stator.e2e.large;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** A stretch of the time of day, in microseconds since 1970, as the logs of the nodes have it too. */
public record Interval(long beginMicros, long endMicros) {
    /** Returns the interval of this length that ends now. */
    public static Interval last(long micros) {
        long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        return new Interval(now - micros, now);
    }

    public long micros() {
        return endMicros - beginMicros;
    }

    public boolean overlaps(Interval other) {
        return beginMicros <= other.endMicros && other.beginMicros <= endMicros;
    }

    /** Returns the shortest interval that contains both. */
    public Interval joined(Interval other) {
        return new Interval(Math.min(beginMicros, other.beginMicros), Math.max(endMicros, other.endMicros));
    }
}
