package dev.stator.spring;

import java.time.Duration;
import java.time.Instant;

/**
 * How long a session lasts without a request. A request that changes nothing is recorded only once a thirtieth of that
 * time has passed, so a session lasts that much longer than its last recorded request.
 *
 * @param max zero ends the session at once, and a negative time means no limit, as in all of Spring Session
 */
record IdleTime(Duration max) {
    /** Stands for no limit, and leaves room below the longest TTL. A field without a TTL could never be given one. */
    private static final Duration LONGEST = Duration.ofDays(3_500);

    private static final int RECORDS_PER_IDLE_TIME = 30;

    boolean isRecordDue(Instant recorded, Instant now) {
        return !now.isBefore(recorded.plus(slack()));
    }

    /** Tells whether the time has passed since the last request, which may be later than the recorded one. */
    boolean isOver(Instant recorded, Instant now) {
        return hasPassed(recorded.plus(slack()), now);
    }

    boolean hasPassed(Instant accessed, Instant now) {
        return max.isZero() || !now.isBefore(accessed.plus(bounded()));
    }

    /** Returns a TTL that outlasts the session, and is at least the shortest TTL of one second. */
    Duration ttl() {
        return bounded().plus(slack()).plusSeconds(1);
    }

    private Duration slack() {
        return bounded().dividedBy(RECORDS_PER_IDLE_TIME);
    }

    private Duration bounded() {
        return max.isNegative() || max.compareTo(LONGEST) > 0 ? LONGEST : max;
    }
}
