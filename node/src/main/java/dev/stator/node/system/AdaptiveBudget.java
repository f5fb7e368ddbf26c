package dev.stator.node.system;

import dev.stator.node.port.BackgroundBudget;
import dev.stator.node.port.Clock;

/**
 * The background budget of a node, which its shards share:
 *
 * <ol>
 *   <li>Every {@value #WINDOW_MILLIS} ms the rate halves if more than one request in a hundred was slow.
 *   <li>Otherwise it grows by a tenth, as long as background work uses it.
 *   <li>It never falls below a floor, so every job ends.
 *   <li>If more than one request in a hundred was very slow, the node is overloaded until a request ends at
 *       least two seconds later.
 *   <li>A second after the last request there is no limit. An overloaded node waits ten seconds, since its requests
 *       may be too slow to end, or its clients may avoid it.
 * </ol>
 */
public final class AdaptiveBudget implements BackgroundBudget {
    private static final long WINDOW_MILLIS = 250;
    private static final long SECOND_NANOS = 1_000_000_000;
    /** Longer than a window, since a node learns of a slow request only when that has ended. */
    private static final long OVERLOADED_NANOS = 2 * SECOND_NANOS;

    private static final long IDLE_AFTER_OVERLOAD_NANOS = 10 * SECOND_NANOS;
    private static final long FLOOR_BYTES_PER_SHARD = 512 << 10;
    /** Work that begins beside clients begins at so many times the floor. */
    private static final int FLOORS_AT_FIRST = 2;

    private final Clock clock;
    private final long floorBytes;
    private volatile long targetNanos;
    private long rateBytes;
    private long usedUntil;
    private long paidUntil;
    private long overloadedUntil;
    private long windowBegan;
    private long requests;
    private long slow;
    private long verySlow;
    private long spentBytes;
    private boolean isBusy;
    private boolean isOverloaded;
    private boolean isQuiet = true;

    public AdaptiveBudget(Clock clock, int shards, int targetP99Millis) {
        this.clock = clock;
        this.floorBytes = FLOOR_BYTES_PER_SHARD * Math.max(2, shards);
        this.rateBytes = FLOORS_AT_FIRST * floorBytes;
        this.windowBegan = clock.monotonic().nanos();
        this.usedUntil = windowBegan;
        this.paidUntil = windowBegan;
        this.overloadedUntil = windowBegan;
        target(targetP99Millis);
    }

    /** Changes the latency above which work always slows down. Any thread. */
    public void target(int p99Millis) {
        targetNanos = p99Millis * 1_000_000L;
    }

    @Override
    public long targetNanos() {
        return targetNanos;
    }

    @Override
    public synchronized void observed(int moreRequests, int moreSlow, int moreVerySlow) {
        long now = clock.monotonic().nanos();
        requests += moreRequests;
        slow += moreSlow;
        verySlow += moreVerySlow;
        if (now - windowBegan >= WINDOW_MILLIS * 1_000_000) {
            endWindow(now);
        }
        isOverloaded = overloadedUntil - now > 0;
        usedUntil = now + (isOverloaded ? IDLE_AFTER_OVERLOAD_NANOS : SECOND_NANOS);
    }

    private void endWindow(long now) {
        long spentPerSecond = (long) ((double) spentBytes * SECOND_NANOS / (now - windowBegan));
        if (100 * verySlow > requests) {
            overloadedUntil = now + OVERLOADED_NANOS;
        }
        isBusy = 100 * slow > requests;
        isQuiet = spentPerSecond <= floorBytes * 3 / 2;
        if (isBusy) {
            rateBytes = Math.max(floorBytes, rateBytes / 2);
        } else if (2 * spentPerSecond >= rateBytes || rateBytes < FLOORS_AT_FIRST * floorBytes) {
            rateBytes += rateBytes / 10;
        } else {
            rateBytes = Math.max(FLOORS_AT_FIRST * floorBytes, rateBytes - rateBytes / 20);
        }
        windowBegan = now;
        requests = 0;
        slow = 0;
        verySlow = 0;
        spentBytes = 0;
    }

    @Override
    public synchronized long spend(long bytes) {
        long now = clock.monotonic().nanos();
        if (!hasClients(now)) {
            return 0;
        }
        spentBytes += bytes;
        long debtNanos = Math.max(0, paidUntil - now) + (long) ((double) bytes * SECOND_NANOS / rateBytes);
        paidUntil = now + Math.min(SECOND_NANOS, debtNanos);
        return (paidUntil - now) / 1_000_000;
    }

    @Override
    public synchronized void count(long bytes) {
        spentBytes += hasClients(clock.monotonic().nanos()) ? bytes : 0;
    }

    private boolean hasClients(long now) {
        return usedUntil - now > 0;
    }

    @Override
    public synchronized long bytesPerSecond() {
        return hasClients(clock.monotonic().nanos()) ? rateBytes : UNLIMITED;
    }

    @Override
    public synchronized boolean isBusy() {
        return isBusy && hasClients(clock.monotonic().nanos());
    }

    @Override
    public synchronized boolean isOverloaded() {
        return isOverloaded && hasClients(clock.monotonic().nanos());
    }

    @Override
    public synchronized boolean isQuiet() {
        return isQuiet;
    }
}
