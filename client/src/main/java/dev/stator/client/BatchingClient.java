package dev.stator.client;

import dev.stator.ring.Key;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A {@link StatorClient} that gathers operations and sends them in batches, to the owners of their keys. An operation
 * waits while earlier batches are under way, and its timeout begins when it is sent. Operations on one key run in their
 * order. Each one is held in memory until it ends, so the caller limits how many it begins.
 */
public final class BatchingClient {
    private final StatorClient client;
    private final Batcher batcher;

    BatchingClient(StatorClient client, Batcher batcher) {
        this.client = client;
        this.batcher = batcher;
    }

    public CompletableFuture<ReadResult> get(Key key) {
        return send(Query.get(key), Results::ofRead);
    }

    /** Gets a key, and tells objects that take patches from plain values. */
    public CompletableFuture<DetailedRead> getDetailed(Key key) {
        return send(Query.get(key), Results::ofDetailedRead);
    }

    /** @param value the array itself is sent: do not change it until the future is complete */
    public CompletableFuture<WriteResult> put(Key key, byte[] value, WriteOptions options) {
        return send(client.write(HttpMethod.PUT, key, options, value), Results::ofWrite);
    }

    /** See {@link StatorClient#patch(Key, byte[], WriteOptions)}. */
    public CompletableFuture<WriteResult> patch(Key key, byte[] json, WriteOptions options) {
        return send(client.patching(key, json, options), Results::ofWrite);
    }

    /** See {@link StatorClient#patch(Key, byte[], WriteOptions)}. */
    public CompletableFuture<WriteResult> patch(Key key, byte[] json) {
        return patch(key, json, WriteOptions.PLAIN);
    }

    /** See {@link StatorClient#touch(Key, Duration)}. */
    public CompletableFuture<TouchResult> touch(Key key, Duration ttl) {
        return send(Query.touch(key, ttl), Results::ofTouch);
    }

    /** See {@link StatorClient#touch(Key, Instant)}. */
    public CompletableFuture<TouchResult> touch(Key key, Instant until) {
        return send(Query.touch(key, until), Results::ofTouch);
    }

    /** See {@link StatorClient#delete(Key)}. */
    public CompletableFuture<WriteResult> delete(Key key) {
        return delete(key, WriteOptions.PLAIN);
    }

    public CompletableFuture<WriteResult> delete(Key key, WriteOptions options) {
        return send(client.write(HttpMethod.DELETE, key, options, Query.NO_BODY), Results::ofWrite);
    }

    private <R> CompletableFuture<R> send(Query query, Function<Verdict, R> result) {
        return client.start(done -> batcher.add(query, done), result, client.callbacks());
    }
}
