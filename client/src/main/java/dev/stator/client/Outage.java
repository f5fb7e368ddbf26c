package dev.stator.client;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Knows for how long the store has served no operation of a client, and so whether its {@link Patience} has ended. All
 * operations share it, so a long queue does not wait once for each of them. Callers pass in the time. One loop.
 */
final class Outage {
    private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(4);
    private static final long BETWEEN_WARNINGS_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Patience patience;
    private boolean hasNodeAnswered;
    private OptionalLong served = OptionalLong.empty();
    private boolean isGoingOn;
    private long since;
    private long lastFailure;
    private OptionalLong gaveUp = OptionalLong.empty();
    private OptionalLong warned = OptionalLong.empty();
    private boolean isReported;

    Outage(Patience patience) {
        this.patience = patience;
    }

    long patienceNanos() {
        return patience.limit().toNanos();
    }

    void nodeAnswered() {
        hasNodeAnswered = true;
    }

    /** Returns whether the endpoints have ever led to a node. */
    boolean hasNodeAnswered() {
        return hasNodeAnswered;
    }

    void served(long now) {
        served = OptionalLong.of(now);
        isGoingOn = false;
    }

    /**
     * Notes a failed attempt, and returns when the outage began.
     *
     * @param begun when its operation was first sent
     */
    long failed(long begun, long now) {
        if (!isGoingOn || begun - lastFailure > patienceNanos()) { // an idle client knows nothing of the time between
            isGoingOn = true;
            isReported = false;
            since = Math.max(begun, served.orElse(begun));
        }
        lastFailure = now;
        return since;
    }

    /** Warns of an outage once, as soon as it is known to last several seconds. */
    void waits(String reason, long delayNanos, long now) {
        if (!isReported
                && now + delayNanos - since >= WARNING_NANOS
                && (warned.isEmpty() || now - warned.getAsLong() >= BETWEEN_WARNINGS_NANOS)) {
            isReported = true;
            warned = OptionalLong.of(now);
            patience.warn().accept("the store is unavailable, retrying: " + reason);
        }
    }

    /** Notes that an operation has used up its patience. Those that wait with it would fare no better. */
    void gaveUp(long now) {
        gaveUp = OptionalLong.of(now);
    }

    boolean hasGivenUpSince(long begun) {
        return gaveUp.isPresent() && gaveUp.getAsLong() >= begun;
    }

    /** Returns whether a patient client has waited in vain for the store to serve anything. */
    boolean hasOutlastedPatience(long now) {
        return patienceNanos() > 0 && isGoingOn && now - since >= patienceNanos();
    }
}
