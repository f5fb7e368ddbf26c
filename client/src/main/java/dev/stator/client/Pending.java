package dev.stator.client;

/** A request or operation that has begun and may be given up. */
interface Pending {
    /** Any thread. */
    boolean isDone();

    /** Ends it at once, unless it has ended. On the loop. */
    void abort(String reason);
}
