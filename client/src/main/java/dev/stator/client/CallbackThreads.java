package dev.stator.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Completes futures away from the event loop, so that a callback which blocks stops no request and no timeout. One
 * thread runs the callbacks in order. When they hold each other up, those that wait get threads of their own, and later
 * ones a new thread. Idle threads end by themselves. To be called on the loop.
 */
final class CallbackThreads implements Executor {
    private static final long CHECK_MILLIS = 100;
    private static final int SPARE_THREADS_MAX = 256;
    private static final int IDLE_SECONDS = 5;

    private final EventLoop loop;
    private final ThreadPoolExecutor spare = threads(SPARE_THREADS_MAX);
    private ThreadPoolExecutor inOrder = threads(1);
    private long submitted;
    private boolean isChecking;

    CallbackThreads(EventLoop loop) {
        this.loop = loop;
    }

    @Override
    public void execute(Runnable completion) {
        inOrder.execute(completion);
        submitted++;
        if (!isChecking) {
            checkLater();
        }
    }

    private void checkLater() {
        isChecking = true;
        long before = submitted;
        loop.schedule(() -> check(submitted - before), CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** @param recent how many completions have come since the last check */
    private void check(long recent) {
        isChecking = false;
        int waiting = inOrder.getQueue().size();
        if (waiting > recent) {
            spread();
        } else if (waiting > 0) {
            checkLater();
        }
    }

    /** Lets no completion wait for the one that runs. Also the last call before the loop ends, since checks end too. */
    void spread() {
        List<Runnable> waiting = new ArrayList<>();
        inOrder.getQueue().drainTo(waiting);
        inOrder = threads(1);
        waiting.forEach(spare::execute);
    }

    /** The queue holds one entry for each operation that the application has begun. */
    private static ThreadPoolExecutor threads(int count) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                count,
                count,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory("stator-client-callbacks", true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
