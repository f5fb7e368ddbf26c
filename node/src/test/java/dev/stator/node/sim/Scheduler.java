package dev.stator.node.sim;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Virtual time: a queue of events in the order of their times. Waiting costs nothing. Times are nanoseconds since the
 * simulation began.
 */
final class Scheduler {
    static final long MICROS = 1_000;
    static final long MILLIS = 1_000_000;
    static final long SECONDS = 1_000_000_000;

    /** A task that runs at its time, unless it is cancelled. */
    static final class Event implements Comparable<Event> {
        private final long at;
        private final long sequence;
        private @Nullable Runnable task;

        private Event(long at, long sequence, Runnable task) {
            this.at = at;
            this.sequence = sequence;
            this.task = task;
        }

        /** Has no effect once the task has run. */
        void cancel() {
            task = null;
        }

        @Override
        public int compareTo(Event other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(sequence, other.sequence);
        }
    }

    /** Stops the simulation. */
    static final class HaltedException extends RuntimeException {}

    private static final long SOON_NANOS = 20 * MILLIS;

    // Most events are due soon. Their own queue stays short, while thousands of timeouts wait in the other one.
    private final PriorityQueue<Event> soon = new PriorityQueue<>();
    private final PriorityQueue<Event> later = new PriorityQueue<>();
    private long now;
    private long sequence;
    private boolean isHalted;

    long now() {
        return now;
    }

    /** Returns how many events were scheduled. */
    long events() {
        return sequence;
    }

    Event after(long nanos, Runnable task) {
        Event event = new Event(now + Math.max(0, nanos), sequence++, task);
        (nanos < SOON_NANOS ? soon : later).add(event);
        return event;
    }

    /** Lets no event run after the present one. */
    void halt() {
        isHalted = true;
    }

    /** Runs all events up to this time. */
    void runUntil(long nanos) {
        Event next;
        while ((next = pollUntil(nanos)) != null) {
            if (isHalted) {
                throw new HaltedException();
            }
            Runnable task = next.task;
            if (task != null) {
                now = next.at;
                next.task = null;
                task.run();
            }
        }
        now = Math.max(now, nanos);
    }

    private @Nullable Event pollUntil(long nanos) {
        Event near = soon.peek();
        Event far = later.peek();
        if (near != null && (far == null || near.compareTo(far) < 0)) {
            return near.at <= nanos ? soon.poll() : null;
        }
        return far != null && far.at <= nanos ? later.poll() : null;
    }
}
