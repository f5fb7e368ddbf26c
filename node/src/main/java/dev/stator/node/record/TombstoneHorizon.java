package dev.stator.node.record;

import dev.stator.node.port.Clock;
import dev.stator.node.version.AgeLimits;

/**
 * The moment before which a tombstone is old (PROTOCOL rule 14). It decides when a purge is tried, and which records
 * leave the Merkle trees. The proof that nothing comes back rests on no clock.
 *
 * <ol>
 *   <li>The time of a tombstone is the wall clock of the node that took in the delete, so it is compared with a wall
 *       clock.
 *   <li>If this node's clock is set forward while the node runs, the horizon ignores it: it takes the smallest offset
 *       seen between wall clock and monotonic clock (FAILURES 84). It follows a clock that is set back.
 *   <li>A purge needs all owners to find the tombstone old, each by its own clock. So one node that started with a
 *       wrong clock cannot purge.
 *   <li>The horizon moves in steps of a tenth of the lifetime, at the same moments on all nodes, so that tombstones
 *       leave the owners' trees at about the same time.
 * </ol>
 */
public final class TombstoneHorizon {
    private static final int STEPS = 10;

    /** An hour is this part of ten days. */
    private static final int EARLY_PARTS = 240;

    private final Clock clock;
    private final long lifetimeMillis;
    private long leastOffset = Long.MAX_VALUE; // of the wall clock to the monotonic one

    public TombstoneHorizon(Clock clock, long lifetimeMillis) {
        this.clock = clock;
        this.lifetimeMillis = lifetimeMillis;
    }

    /** Milliseconds since 1970. */
    public long millis() {
        return Math.floorDiv(now() - lifetimeMillis, step()) * step();
    }

    /**
     * The horizon of tombstones, and that of values that have expired. Those are old after one step, since their bytes
     * take space.
     */
    public AgeLimits limits() {
        long deleted = millis();
        return new AgeLimits(deleted, deleted + (STEPS - 1) * step());
    }

    /**
     * The same for a store that purges expired values early (PROTOCOL rule 46). They are old after an hour, in steps of
     * half an hour. So are field tombstones, which would keep an expired object for as long as a delete.
     */
    public AgeLimits earlyLimits() {
        long age = lifetimeMillis / EARLY_PARTS;
        long step = Math.max(1, age / 2);
        long expired = Math.floorDiv(now() - age, step) * step;
        return new AgeLimits(millis(), expired, expired);
    }

    private long step() {
        return Math.max(1, lifetimeMillis / STEPS);
    }

    public long now() {
        long monotonic = Math.floorDiv(clock.monotonic().nanos(), 1_000_000L);
        leastOffset = Math.min(leastOffset, clock.wall().millis() - monotonic);
        return monotonic + leastOffset;
    }
}
