package dev.stator.node.link;

/**
 * Estimates up to which moment the writes of a linked store have arrived (PROTOCOL rule 43). That is the last moment at
 * which the link was InStep in both directions. A node hears this of only one node of the other store, and the others
 * may need longer to catch up. So after a lag, the link must first stay InStep for as long as it has lagged. All times
 * are monotonic milliseconds. Pure.
 */
final class Arrivals {
    private static final long CATCHING_UP_MILLIS_MAX = 3_600_000;

    /** Longer than any TTL. */
    private static final long UNKNOWN_MILLIS = 1L << 50;

    private long inStepAt;
    private long trustedFrom;
    private long arrivedAt;

    Arrivals(long now) {
        this.inStepAt = now;
        this.trustedFrom = now;
        this.arrivedAt = now - UNKNOWN_MILLIS;
    }

    /** @param lagMillis of this node, which may reach back before its start */
    void observe(long now, boolean isInStep, long lagMillis) {
        if (isInStep) {
            inStepAt = now;
            arrivedAt = now >= trustedFrom ? now : arrivedAt;
        } else {
            long lagged = Math.min(CATCHING_UP_MILLIS_MAX, Math.max(lagMillis, now - inStepAt));
            trustedFrom = Math.max(trustedFrom, now + lagged);
        }
    }

    /** How old a write may be that has not arrived. */
    long delayMillis(long now) {
        return now - arrivedAt + LinkContext.IN_STEP_MILLIS;
    }
}
