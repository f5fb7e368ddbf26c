package dev.stator.node.rocks.commit;

import java.util.concurrent.locks.LockSupport;

/**
 * Pauses between two fsyncs for half of the time that one takes. Writes wait a little longer, and more of them share an
 * fsync: with 32 writes in flight, 29 instead of 18 do, and a write takes a fifth less CPU. Longer pauses gain nothing.
 * On the sync thread.
 */
final class SyncPace {
    private static final double BEGIN_TO_BEGIN = 1.5;
    private static final long SYNC_NANOS_MAX = 5_000_000; // the pause must not make a slow disk much slower
    private static final long PAUSE_NANOS_MIN = 20_000; // a shorter sleep costs more than it gains
    private static final int MEMORY = 16;

    private double averageNanos;
    private long begun = System.nanoTime();

    void await() {
        long pause = begun + (long) (BEGIN_TO_BEGIN * averageNanos) - System.nanoTime();
        if (pause >= PAUSE_NANOS_MIN) {
            LockSupport.parkNanos(this, pause);
        }
    }

    void synced(long beginNanos, long endNanos) {
        begun = beginNanos;
        averageNanos += (Math.min(endNanos - beginNanos, SYNC_NANOS_MAX) - averageNanos) / MEMORY;
    }
}
