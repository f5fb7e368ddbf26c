package dev.stator.node.rocks.database;

import dev.stator.node.rocks.threads.Worker;
import java.util.concurrent.TimeUnit;
import org.rocksdb.RateLimiter;

/** Sets RocksDB's limit for the writes of flushes and compactions, as {@link BackgroundRate} says. */
public final class BackgroundLimiter {
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long IDLE_LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RocksDatabase database;
    private final RateLimiter limiter;
    private final Worker thread = new Worker("rocks-limiter", this::setUntilClosed);
    private volatile boolean isClosing;

    public BackgroundLimiter(RocksDatabase database) {
        this.database = database;
        this.limiter = database.rateLimiter();
    }

    public void start() {
        thread.start();
    }

    /** Lifts the limit, so that a running flush ends soon. */
    public void close() throws InterruptedException {
        isClosing = true;
        thread.wake();
        thread.join();
    }

    private void setUntilClosed() {
        BackgroundRate rate = new BackgroundRate();
        Reading before = reading();
        while (!isClosing) {
            thread.sleepUnless(() -> isClosing, rate.isIdle() ? IDLE_LOOK_NANOS : LOOK_NANOS);
            Reading now = reading();
            limiter.setBytesPerSecond(rate.after(
                    Math.max(1, now.nanos() - before.nanos()) / 1e9,
                    now.backgroundBytes() - before.backgroundBytes(),
                    now.loggedBytes() - before.loggedBytes(),
                    database.number("actual-delayed-write-rate") > 0 || database.number("is-write-stopped") > 0));
            before = now;
        }
        limiter.setBytesPerSecond(BackgroundRate.UNLIMITED);
    }

    private record Reading(long nanos, long backgroundBytes, long loggedBytes) {}

    private Reading reading() {
        return new Reading(
                System.nanoTime(),
                limiter.getTotalBytesThrough(),
                database.log().loggedBytes());
    }
}
