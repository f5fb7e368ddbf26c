package dev.stator.node.rocks.threads;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A thread that sleeps while it has no work. {@link #wake} is cheap while the thread is awake. Work must be visible,
 * for example in a concurrent queue, before the call of {@link #wake}.
 */
public final class Worker {
    private final Thread thread;
    private volatile boolean isAsleep;

    public Worker(String name, Runnable task) {
        thread = daemons(name).newThread(task);
    }

    public void start() {
        thread.start();
    }

    /** Any thread. */
    public void wake() {
        if (isAsleep) {
            isAsleep = false;
            LockSupport.unpark(thread);
        }
    }

    /** Sleeps until {@link #wake}, unless there is work. May return early. On this thread. */
    public void sleepUnless(BooleanSupplier hasWork) {
        isAsleep = true; // before the check for work: a caller that adds work after the check then wakes the thread
        if (!hasWork.getAsBoolean()) {
            LockSupport.park(this);
        }
        isAsleep = false;
    }

    /** Sleeps for {@code nanosMax} at most. */
    public void sleepUnless(BooleanSupplier hasWork, long nanosMax) {
        isAsleep = true;
        if (!hasWork.getAsBoolean()) {
            LockSupport.parkNanos(this, nanosMax);
        }
        isAsleep = false;
    }

    public void join() throws InterruptedException {
        thread.join();
    }

    /** Makes threads that do not keep the process alive. */
    public static ThreadFactory daemons(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
