package dev.stator.e2e.soak;

import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import java.time.Instant;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One write of a value or a field, as its client saw it. Times are milliseconds of the clock that the nodes use too.
 *
 * @param value the number that the written value carries, or {@link #REMOVED}
 */
record Write(
        long value,
        Expiry expiry,
        Outcome outcome,
        boolean isRenewal,
        boolean wasRetried,
        long sentMillis,
        long answeredMillis,
        Knowledge knowledge) {
    static final long REMOVED = -1;

    /** The put that has loaded a key, before any other request. */
    static final Write LOAD = new Write(0, Expiry.NEVER, Outcome.ACKNOWLEDGED, false, false, 0, 0, Knowledge.NOTHING);

    /** The state of a key that was never written. */
    static final Write NONE =
            new Write(REMOVED, Expiry.NEVER, Outcome.ACKNOWLEDGED, false, false, 0, 0, Knowledge.NOTHING);

    /**
     * A write that only some owners hold, in a store that notices no fault, reaches the others by anti-entropy. That
     * takes two rounds of 15 s at most, and no message about the write is in flight for so long.
     */
    static final long SETTLING_MILLIS = 30_000;

    /** A node that gets no answer for a second forwards a write again, and its client does not know. */
    private static final long FORWARDED_AGAIN_MILLIS = 1_000;

    private static final Pattern COPIES = Pattern.compile("owners=(\\d+); hinted=(\\d+); required=(\\d+)");

    enum Outcome {
        /** W owners hold the write. */
        ACKNOWLEDGED,
        /** The write is acknowledged, but hints are among its W copies. */
        HINTED,
        UNKNOWN,
        NOT_APPLIED
    }

    /** Returns a write that is about to be sent. */
    static Write unanswered(long value, long nowMillis) {
        return new Write(
                value, Expiry.NEVER, Outcome.UNKNOWN, false, false, nowMillis, Long.MAX_VALUE, Knowledge.NOTHING);
    }

    /** @param contextValues what the get has shown whose context is in the options */
    static Write of(
            long value,
            WriteOptions options,
            Set<Long> contextValues,
            StoreClient.Answered<WriteResult> answered,
            long recoveredMillis) {
        Outcome outcome = answered.result() instanceof WriteResult.Unknown ? Outcome.UNKNOWN : Outcome.NOT_APPLIED;
        Knowledge.Witnesses witnesses = Knowledge.Witnesses.NONE;
        boolean wasRetried = answered.millis() - answered.sentMillis() >= FORWARDED_AGAIN_MILLIS;
        if (answered.result() instanceof WriteResult.Written written) {
            Matcher copies = COPIES.matcher(written.copies());
            boolean needsHints = copies.matches()
                    && Integer.parseInt(copies.group(2)) > 0
                    && Integer.parseInt(copies.group(1)) < Integer.parseInt(copies.group(3));
            outcome = needsHints ? Outcome.HINTED : Outcome.ACKNOWLEDGED;
            wasRetried |= written.attempts() > 1;
            if (!needsHints || options.context().isPresent()) {
                witnesses = Knowledge.Witnesses.QUORUM;
            } else if (Integer.parseInt(copies.group(1)) > 0) {
                witnesses = Knowledge.Witnesses.ONE_OWNER;
            }
        }
        return new Write(
                value,
                Expiry.of(options.ttl(), answered.sentMillis(), answered.millis()),
                outcome,
                false,
                wasRetried,
                answered.sentMillis(),
                answered.millis(),
                new Knowledge(witnesses, contextValues, recoveredMillis));
    }

    /** Returns whether W owners of its store hold the write at this time. Each recovery delivers all hints. */
    boolean isAtOwners(long millis, long recoveredMillis) {
        return answeredMillis <= millis
                && (outcome == Outcome.ACKNOWLEDGED || (outcome == Outcome.HINTED && answeredMillis < recoveredMillis));
    }

    /** Returns whether each attempt of the write is with all owners in both stores by then, or will never be. */
    boolean isSettledBy(long recoveredMillis) {
        return answeredMillis <= recoveredMillis - SETTLING_MILLIS;
    }

    /** Returns whether the write may have changed the state that a reading shows. */
    boolean mayBeIn(Reading reading) {
        return outcome != Outcome.NOT_APPLIED && sentMillis <= reading.stateToMillis();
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
        String answer = answeredMillis == Long.MAX_VALUE
                ? "not answered yet"
                : outcome + " after " + (answeredMillis - sentMillis) + " ms" + (wasRetried ? " and a retry" : "");
        return what + expiry + " sent " + Instant.ofEpochMilli(sentMillis) + ", " + answer + "; " + knowledge;
    }
}
