package dev.stator.node.system;

import dev.stator.node.kernel.Loop;
import dev.stator.node.port.Timers;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;

/** A shard's loop and timers, on the Netty event loop that also serves its sockets. */
public final class NettyLoop implements Loop, Timers {
    private final EventLoop eventLoop;
    private final Consumer<Throwable> onBug;
    private final LoopLateness lateness;
    private final Map<Long, List<Runnable>> periodic = new HashMap<>(); // by the monotonic time at which they are due

    /** @param onBug receives exceptions of tasks; each is a bug after which the process must end */
    public NettyLoop(EventLoop eventLoop, Consumer<Throwable> onBug) {
        this.eventLoop = eventLoop;
        this.onBug = onBug;
        this.lateness = new LoopLateness(System::nanoTime, eventLoop);
    }

    @Override
    public void execute(Runnable task) {
        eventLoop.execute(() -> run(task));
    }

    @Override
    public boolean isCurrent() {
        return eventLoop.inEventLoop();
    }

    @Override
    public Timer after(long millis, Runnable task) {
        ScheduledFuture<?> scheduled = eventLoop.schedule(() -> run(task), millis, TimeUnit.MILLISECONDS);
        return () -> scheduled.cancel(false);
    }

    @Override
    public void nextPeriod(long periodMillis, Runnable task) {
        long now = eventLoop.ticker().nanoTime();
        long nanos = nanosToNextPeriod(now, periodMillis);
        List<Runnable> tasks = periodic.computeIfAbsent(now + nanos, due -> new ArrayList<>());
        tasks.add(task);
        if (tasks.size() == 1) {
            Runnable all = () -> {
                periodic.remove(now + nanos);
                tasks.forEach(this::run);
            };
            eventLoop.schedule(all, nanos, TimeUnit.NANOSECONDS);
        }
    }

    public static long nanosToNextPeriod(long nowNanos, long periodMillis) {
        long period = TimeUnit.MILLISECONDS.toNanos(periodMillis);
        return period - Math.floorMod(nowNanos, period);
    }

    @Override
    public long lateNanos() {
        return lateness.nanos();
    }

    @Override
    public void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error bug) {
            if (bug instanceof RejectedExecutionException && isAnyLoopEnding()) {
                return; // the node stops, and the task has handed work to a loop that has ended first
            }
            onBug.accept(bug);
            throw bug;
        }
    }

    private boolean isAnyLoopEnding() {
        return StreamSupport.stream(eventLoop.parent().spliterator(), false).anyMatch(EventExecutor::isShuttingDown);
    }
}
