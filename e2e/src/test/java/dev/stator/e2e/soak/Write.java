package dev.stator.e2e.soak;

import java.time.Instant;

/**
 * One write of a value or a field, as its client saw it. Times are milliseconds of the clock that the nodes use too.
 *
 * @param value the number that the written value carries, or {@link #REMOVED}
 * @param hintsDeliveredMillis when the write was sent, the hints of all writes before this time had been delivered
 */
record Write(
        long value,
        Expiry expiry,
        Outcome outcome,
        boolean isRenewal,
        boolean wasRetried,
        long sentMillis,
        long answeredMillis,
        long hintsDeliveredMillis) {
    static final long REMOVED = -1;

    /** The put that has loaded a key, before any other request. */
    static final Write LOAD = new Write(0, Expiry.NEVER, Outcome.ACKNOWLEDGED, false, false, 0, 0, 0);

    /** The state of a key that was never written. */
    static final Write NONE = new Write(REMOVED, Expiry.NEVER, Outcome.ACKNOWLEDGED, false, false, 0, 0, 0);

    enum Outcome {
        /** W owners hold the write. */
        ACKNOWLEDGED,
        /** The write is acknowledged, but hints are among its W copies. */
        HINTED,
        UNKNOWN,
        NOT_APPLIED
    }

    /** Returns whether the key may have no value at this time because of this write. */
    boolean mayBeAbsentAt(long millis) {
        return value == REMOVED || expiry.earliestMillis() <= millis;
    }

    /** Returns whether the key may have this write's value at this time. */
    boolean mayBePresentAt(long millis) {
        return value != REMOVED && expiry.latestMillis() >= millis;
    }

    @Override
    public String toString() {
        String what = value == REMOVED ? "removal" : (isRenewal ? "renewal of #" : "#") + value;
        return what + expiry + " sent " + Instant.ofEpochMilli(sentMillis) + ", " + outcome + " after "
                + (answeredMillis - sentMillis) + " ms" + (wasRetried ? " and a retry" : "");
    }
}
