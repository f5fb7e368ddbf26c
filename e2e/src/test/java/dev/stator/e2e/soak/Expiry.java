package dev.stator.e2e.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The times between which a value expires. A client does not know when its request was decided. */
record Expiry(long earliestMillis, long latestMillis) {
    static final Expiry NEVER = new Expiry(Long.MAX_VALUE, Long.MAX_VALUE);

    /** Responses and backups each round an expiry up to a second. */
    private static final long ROUNDING_MILLIS = 2_000;

    static Expiry of(Optional<Duration> ttl, long sentMillis, long answeredMillis) {
        return ttl.map(Duration::toMillis)
                .map(millis -> new Expiry(sentMillis + millis, answeredMillis + millis + ROUNDING_MILLIS))
                .orElse(NEVER);
    }

    /** A renewal never shortens a TTL. */
    Expiry renewedTo(Expiry other) {
        return new Expiry(Math.max(earliestMillis, other.earliestMillis), Math.max(latestMillis, other.latestMillis));
    }

    boolean contains(long millis) {
        return earliestMillis <= millis && millis <= latestMillis;
    }

    @Override
    public String toString() {
        return equals(NEVER) ? "" : " until " + Instant.ofEpochMilli(earliestMillis);
    }
}
