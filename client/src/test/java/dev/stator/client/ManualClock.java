package dev.stator.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A clock that stands still while a request waits for a node, and skips the pauses between attempts. So a request times
 * out only if the test calls {@link #advance}, however slow the machine is.
 */
final class ManualClock extends ClientClock {
    private record Timer(EventLoop loop, Runnable task, long due, Future<?> handle) {}

    private final AtomicLong now = new AtomicLong();
    private final List<Timer> timers = new ArrayList<>();

    @Override
    long nanos() {
        return now.get();
    }

    @Override
    synchronized Future<?> schedule(EventLoop loop, Runnable task, long nanos) {
        Timer timer = new Timer(loop, task, now.get() + nanos, loop.newPromise());
        timers.add(timer);
        return timer.handle();
    }

    @Override
    Future<?> pause(EventLoop loop, Runnable task, long nanos) {
        long due = now.get() + nanos;
        return loop.submit(() -> {
            now.accumulateAndGet(due, Math::max);
            task.run();
        });
    }

    @Override
    int forNetty(int millis) {
        return 0; // no limit
    }

    Duration elapsed() {
        return Duration.ofNanos(now.get());
    }

    /** Lets time pass, and returns when the timers that are then due have run. */
    void advance(Duration time) throws InterruptedException {
        for (Timer timer : takeDue(now.addAndGet(time.toNanos()))) {
            Runnable unlessCancelled = () -> {
                if (!timer.handle().isCancelled()) {
                    timer.task().run();
                }
            };
            var _ = timer.loop().submit(unlessCancelled).sync();
        }
    }

    private synchronized List<Timer> takeDue(long until) {
        List<Timer> due = timers.stream().filter(timer -> timer.due() <= until).toList();
        timers.removeAll(due);
        return due;
    }
}
