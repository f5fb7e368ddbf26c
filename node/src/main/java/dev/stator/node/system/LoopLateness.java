package dev.stator.node.system;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The total time by which the tasks of a loop were late. It is measured by a tick every {@value #PERIOD_MILLIS} ms,
 * which stops when {@link #nanos} is not called for a second, so that an idle node can sleep. On the loop.
 */
final class LoopLateness {
    static final int PERIOD_MILLIS = 20;
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(PERIOD_MILLIS);
    private static final long ASKED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier clock;
    private final ScheduledExecutorService loop;
    private boolean isTicking;
    private long due;
    private long asked;
    private long late;

    /** @param clock monotonic nanoseconds */
    LoopLateness(LongSupplier clock, ScheduledExecutorService loop) {
        this.clock = clock;
        this.loop = loop;
    }

    /** The total lateness, which never decreases, including that of an overdue tick. */
    long nanos() {
        asked = clock.getAsLong();
        if (!isTicking) {
            isTicking = true;
            next(asked);
        }
        return late + Math.max(0, asked - due);
    }

    private void next(long now) {
        due = now + PERIOD_NANOS;
        loop.schedule(this::tick, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        long now = clock.getAsLong();
        late += Math.max(0, now - due);
        isTicking = now - asked < ASKED_NANOS && !loop.isShutdown();
        if (isTicking) {
            next(now);
        }
    }
}
