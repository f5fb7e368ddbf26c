package dev.stator.e2e.compare;

import java.util.concurrent.CompletionStage;

/** Reads and writes keys by their numbers. No method blocks, and a request that fails completes exceptionally. */
interface Client extends AutoCloseable {
    /** Reads a key, and completes with the size of its value in bytes. */
    CompletionStage<Integer> readSize(long number);

    CompletionStage<?> write(long number, byte[] value);

    @Override
    void close();
}
