package dev.stator.node.http.connection;

import dev.stator.node.message.ClientWrite;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Knows up to which moment an event loop has seen what happened on its sockets. A request does not show how long it has
 * waited for a paused process; but a connection that was closed before a poll is known as closed after it.
 *
 * <p>Netty's loop polls, and then runs the scheduled tasks that are due. So a poll lies between a scheduled task and
 * one that it schedules. Only writes start such rounds, and all writes of the loop share them. On the loop.
 */
public final class LoopPolls {
    /** With NIO, one poll reads the last bytes of a connection and the next one its end. */
    private static final int POLLS_PER_ROUND = 2;

    private static final long RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(ClientWrite.UNSEEN_MILLIS_MAX) / 2;

    private final EventExecutor loop;
    private final List<Runnable> waiting = new ArrayList<>();
    private volatile long polledNanos = System.nanoTime();
    private boolean isInRound;

    public LoopPolls(EventExecutor loop) {
        this.loop = loop;
    }

    /** A moment after which the loop has polled its sockets. Any thread. */
    long polledNanos() {
        return polledNanos;
    }

    /** Keeps {@link #polledNanos} so recent that a steady flow of writes never waits for a round. */
    void renew() {
        if (!isInRound && System.nanoTime() - polledNanos > RENEWAL_NANOS) {
            beginRound();
        }
    }

    /** Runs the task at the end of the present round, or of a new one. */
    void afterRound(Runnable task) {
        waiting.add(task);
        if (!isInRound) {
            beginRound();
        }
    }

    private void beginRound() {
        isInRound = true;
        long begun = System.nanoTime();
        afterPolls(POLLS_PER_ROUND, () -> {
            polledNanos = begun;
            isInRound = false;
            List<Runnable> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(Runnable::run);
        });
    }

    private void afterPolls(int polls, Runnable then) {
        loop.schedule(polls == 0 ? then : () -> afterPolls(polls - 1, then), 0, TimeUnit.NANOSECONDS);
    }
}
