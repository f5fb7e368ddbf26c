package dev.stator.node.system;

import dev.stator.node.port.Clock;

/** The machine's clocks. */
public final class SystemClock implements Clock {
    @Override
    public Ticks monotonic() {
        return new Ticks(System.nanoTime());
    }

    @Override
    public WallTime wall() {
        return new WallTime(System.currentTimeMillis());
    }
}
