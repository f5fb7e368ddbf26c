package dev.stator.node.port;

import java.util.Comparator;
import java.util.PriorityQueue;

/** A clock and timers that only a test moves. */
public final class ManualTime implements Clock, Timers {
    private record Task(long dueMillis, long order, Runnable task) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::dueMillis).thenComparingLong(Task::order));
    private long millis;
    private long added;

    @Override
    public Ticks monotonic() {
        return new Ticks(millis * 1_000_000);
    }

    @Override
    public WallTime wall() {
        return new WallTime(millis);
    }

    @Override
    public Timer after(long delayMillis, Runnable task) {
        Task next = new Task(millis + delayMillis, added++, task);
        tasks.add(next);
        return () -> tasks.remove(next);
    }

    public void passMillis(long more) {
        long end = millis + more;
        while (!tasks.isEmpty() && tasks.element().dueMillis() <= end) {
            Task next = tasks.remove();
            millis = next.dueMillis();
            next.task().run();
        }
        millis = end;
    }
}
