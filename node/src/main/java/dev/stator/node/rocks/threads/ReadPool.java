package dev.stator.node.rocks.threads;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads that read from disk, so that loops never wait. Refuses a read at once when the queue is full. */
public final class ReadPool {
    private final ThreadPoolExecutor threads;

    public ReadPool(int threadCount, int queuedMax) {
        threads = new ThreadPoolExecutor(
                threadCount,
                threadCount,
                30,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(queuedMax),
                Worker.daemons("rocks-read"));
        threads.allowCoreThreadTimeOut(true);
    }

    public boolean submit(Runnable read) {
        try {
            threads.execute(read);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** Finishes the queued reads. Blocks. */
    public void close() throws InterruptedException {
        threads.shutdown();
        while (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
            // a read from a broken disk may take long, and the database must stay open until it ends
        }
    }
}
