package dev.stator.node.metrics;

import dev.stator.node.system.NettyLoop;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The longest delay of a loop in the last {@value #WINDOW_SECONDS} to {@code 2 * WINDOW_SECONDS} seconds, so that
 * metrics show a pause between two scrapes. Measured on the loop, read from any thread.
 */
final class LoopLag {
    private static final int PERIOD_MILLIS = 250;
    private static final int WINDOW_SECONDS = 15;
    private static final int TICKS_PER_WINDOW = WINDOW_SECONDS * 1000 / PERIOD_MILLIS;

    private final EventExecutor loop;
    private long due;
    private int ticks;
    private volatile long worstBefore;
    private volatile long worst;

    private LoopLag(EventExecutor loop) {
        this.loop = loop;
    }

    /** Measures a loop until it ends. */
    static LoopLag of(EventExecutor loop) {
        LoopLag lag = new LoopLag(loop);
        lag.next();
        return lag;
    }

    private void next() {
        long nanos = NettyLoop.nanosToNextPeriod(loop.ticker().nanoTime(), PERIOD_MILLIS);
        due = System.nanoTime() + nanos;
        if (!loop.isShuttingDown()) {
            loop.schedule(this::tick, nanos, TimeUnit.NANOSECONDS);
        }
    }

    private void tick() {
        if (++ticks % TICKS_PER_WINDOW == 0) {
            worstBefore = worst;
            worst = 0;
        }
        worst = Math.max(worst, System.nanoTime() - due);
        next();
    }

    double seconds() {
        return Math.max(worst, worstBefore) / 1e9;
    }
}
