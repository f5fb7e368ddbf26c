package dev.stator.e2e.compare;

import java.util.concurrent.CompletionStage;

/** Reads and writes keys by their numbers. No method blocks, and a request that fails completes exceptionally. */
interface Client extends AutoCloseable {
    /** Reads a key, and completes with the size of its value in bytes. */
    CompletionStage<Integer> readSize(long number);

    CompletionStage<?> write(long number, byte[] value);

    /** Returns the JSON objects, which only a Stator store with siblings has. */
    default JsonObjects objects() {
        throw new IllegalStateException("this system has no JSON objects");
    }

    /** Returns the values with a TTL, which only a Stator store has. */
    default ExpiringValues expiring() {
        throw new IllegalStateException("this system has no touches");
    }

    @Override
    void close();
}
