package dev.stator.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The monotonic time and the timers of a client. Tests override it, so that a slow machine causes no timeout. */
class ClientClock {
    long nanos() {
        return System.nanoTime();
    }

    Future<?> schedule(EventLoop loop, Runnable task, long nanos) {
        return loop.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    /** Schedules the next step of a request that waits for nothing else. */
    Future<?> pause(EventLoop loop, Runnable task, long nanos) {
        return schedule(loop, task, nanos);
    }

    /** Returns a time limit for Netty, which keeps its own time. */
    int forNetty(int millis) {
        return millis;
    }
}
