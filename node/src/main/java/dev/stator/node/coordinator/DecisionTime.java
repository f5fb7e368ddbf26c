package dev.stator.node.coordinator;

/**
 * The time at which a write is decided, and what follows from it for expired versions (PROTOCOL rules 21 and 43).
 *
 * @param now milliseconds since 1970
 * @param isClockRight false if this node's clock is off. It then removes nothing that has expired
 * @param settledMillis how long after an expiry a renewal may still arrive
 */
record DecisionTime(long now, boolean isClockRight, long settledMillis) {
    /** What has expired by this time no longer counts against a limit. */
    long expiredBy() {
        return isClockRight ? now : 0;
    }

    /** What has expired by this time on all owners stays expired. */
    long settledBy() {
        return Math.max(0, expiredBy() - settledMillis);
    }
}
