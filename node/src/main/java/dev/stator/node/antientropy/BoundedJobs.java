package dev.stator.node.antientropy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Runs jobs in their order, a limited number at a time. A job may end inside the call that begins it. */
final class BoundedJobs {
    /** A slow disk serves several reads in the time of one, and the queue of its reads keeps room for clients. */
    private static final int READS_MAX = 4;

    private final int runningMax;
    private final Deque<Consumer<Runnable>> waiting = new ArrayDeque<>();
    private int running;
    private boolean isBeginning;

    BoundedJobs(int runningMax) {
        this.runningMax = runningMax;
    }

    /** Runs {@code read} for each item, and {@code then} once all reads have reported their end. */
    static <T> void readEach(List<T> items, BiConsumer<T, Runnable> read, Runnable then) {
        BoundedJobs reads = new BoundedJobs(READS_MAX);
        int[] left = {items.size()};
        for (T item : items) {
            reads.add(ended -> read.accept(item, () -> {
                ended.run();
                if (--left[0] == 0) {
                    then.run();
                }
            }));
        }
        if (items.isEmpty()) {
            then.run();
        }
    }

    /** @param job gets the task that it runs once, at its end */
    void add(Consumer<Runnable> job) {
        waiting.add(job);
        begin();
    }

    boolean isAnyWaiting() {
        return !waiting.isEmpty();
    }

    private void begin() {
        if (isBeginning) { // jobs that end at once must not deepen the stack
            return;
        }
        isBeginning = true;
        while (running < runningMax && !waiting.isEmpty()) {
            running++;
            waiting.remove().accept(this::ended);
        }
        isBeginning = false;
    }

    private void ended() {
        running--;
        begin();
    }
}
