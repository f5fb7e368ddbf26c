package dev.stator.client;

/**
 * A call with an iterator has stopped reading it: the store is unavailable, or the client was closed. Each item that
 * the call has taken has got its result, and the others are still in the iterator.
 */
public final class StoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    StoppedException(String reason) {
        super(reason);
    }
}
