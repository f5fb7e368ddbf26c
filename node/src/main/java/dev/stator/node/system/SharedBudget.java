package dev.stator.node.system;

import dev.stator.node.port.ByteBudget;
import java.util.concurrent.atomic.AtomicLong;

/** A lock-free budget that all loops of a node share. */
public final class SharedBudget implements ByteBudget {
    private final long bytesMax;
    private final AtomicLong held = new AtomicLong();

    public SharedBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    @Override
    public boolean take(long bytes, long own) {
        while (true) {
            long now = held.get();
            if (now > own && now + bytes > bytesMax) {
                return false;
            }
            if (held.compareAndSet(now, now + bytes)) {
                return true;
            }
        }
    }

    @Override
    public void give(long bytes) {
        held.addAndGet(-bytes);
    }
}
