package dev.stator.client;

import dev.stator.ring.Key;
import dev.stator.ring.Utf8;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/** A {@link StatorClient} whose methods block until the answer is there. An interrupt gives up the operation. */
public final class BlockingClient {
    private final StatorClient client;

    BlockingClient(StatorClient client) {
        this.client = client;
    }

    public ReadResult get(Key key) throws InterruptedException {
        return client.await(Query.get(key), Results::ofRead);
    }

    public WriteResult put(Key key, byte[] value) throws InterruptedException {
        return put(key, value, WriteOptions.PLAIN);
    }

    public WriteResult put(Key key, byte[] value, WriteOptions options) throws InterruptedException {
        return client.await(client.write(HttpMethod.PUT, key, options, value), Results::ofWrite);
    }

    /** See {@link StatorClient#patch(Key, byte[], WriteOptions)}. */
    public WriteResult patch(Key key, byte[] json, WriteOptions options) throws InterruptedException {
        return client.await(client.patching(key, json, options), Results::ofWrite);
    }

    /** See {@link StatorClient#patch(Key, byte[], WriteOptions)}. */
    public WriteResult patch(Key key, byte[] json) throws InterruptedException {
        return patch(key, json, WriteOptions.PLAIN);
    }

    /** See {@link StatorClient#patch(Key, byte[], WriteOptions)}. */
    public WriteResult patch(Key key, String json, WriteOptions options) throws InterruptedException {
        return patch(key, Utf8.bytes("the patch", json), options);
    }

    /** See {@link StatorClient#patch(Key, byte[], WriteOptions)}. */
    public WriteResult patch(Key key, String json) throws InterruptedException {
        return patch(key, json, WriteOptions.PLAIN);
    }

    /** See {@link StatorClient#touch(Key, Duration)}. */
    public TouchResult touch(Key key, Duration ttl) throws InterruptedException {
        return client.await(Query.touch(key, ttl), Results::ofTouch);
    }

    /** See {@link StatorClient#touch(Key, Instant)}. */
    public TouchResult touch(Key key, Instant until) throws InterruptedException {
        return client.await(Query.touch(key, until), Results::ofTouch);
    }

    /** See {@link StatorClient#delete(Key)}. */
    public WriteResult delete(Key key) throws InterruptedException {
        return delete(key, WriteOptions.PLAIN);
    }

    public WriteResult delete(Key key, WriteOptions options) throws InterruptedException {
        return client.await(client.write(HttpMethod.DELETE, key, options, Query.NO_BODY), Results::ofWrite);
    }

    /**
     * See {@link StatorClient#update(Key, Function, Function, WriteOptions)}. The functions run in the calling thread.
     */
    public WriteResult update(Key key, Function<List<byte[]>, byte[]> merge, Function<Optional<byte[]>, byte[]> change)
            throws InterruptedException {
        return update(key, merge, change, WriteOptions.PLAIN);
    }

    /**
     * See {@link StatorClient#update(Key, Function, Function, WriteOptions)}. The functions run in the calling thread.
     */
    public WriteResult update(
            Key key,
            Function<List<byte[]>, byte[]> merge,
            Function<Optional<byte[]>, byte[]> change,
            WriteOptions options)
            throws InterruptedException {
        return new Update(key, merge, change, options).await(this);
    }

    /** See {@link StatorClient#getAll}. */
    public Map<Key, ReadResult> getAll(Collection<Key> keys) throws InterruptedException {
        return client.await(completer -> client.all(keys, Query::get, Results::ofRead, completer));
    }

    /**
     * Gets keys in batches, in memory that does not depend on their number. The iterator and the consumer run in the
     * calling thread, and results come in no particular order. If one of them throws, the operations under way are
     * given up.
     *
     * @throws StoppedException if the store stays unavailable or the client is closed before the iterator has ended
     */
    public void getAll(Iterator<Key> keys, BiConsumer<Key, ReadResult> results) throws InterruptedException {
        Bulk.await(client, queries(keys, Query::get), (key, verdict) -> results.accept(key, Results.ofRead(verdict)));
    }

    /** See {@link StatorClient#putAll(Map, WriteOptions)}. */
    public Map<Key, WriteResult> putAll(Map<Key, byte[]> values) throws InterruptedException {
        return putAll(values, WriteOptions.PLAIN);
    }

    /** See {@link StatorClient#putAll(Map, WriteOptions)}. */
    public Map<Key, WriteResult> putAll(Map<Key, byte[]> values, WriteOptions options) throws InterruptedException {
        return client.await(completer -> client.putAll(values, options, completer));
    }

    /** Puts values as {@link #getAll(Iterator, BiConsumer)} gets them. Puts of one key run in their order. */
    public void putAll(Iterator<Put> puts, BiConsumer<Key, WriteResult> results) throws InterruptedException {
        writeAll(queries(puts, put -> client.write(HttpMethod.PUT, put.key(), put.options(), put.value())), results);
    }

    /** See {@link StatorClient#touchAll}. */
    public Map<Key, TouchResult> touchAll(Collection<Key> keys, Duration ttl) throws InterruptedException {
        return client.await(completer -> client.all(keys, key -> Query.touch(key, ttl), Results::ofTouch, completer));
    }

    /** See {@link StatorClient#deleteAll}. */
    public Map<Key, WriteResult> deleteAll(Collection<Key> keys) throws InterruptedException {
        return client.await(completer -> client.all(keys, client::deletion, Results::ofWrite, completer));
    }

    /** Deletes keys as {@link #getAll(Iterator, BiConsumer)} gets them. */
    public void deleteAll(Iterator<Key> keys, BiConsumer<Key, WriteResult> results) throws InterruptedException {
        writeAll(queries(keys, client::deletion), results);
    }

    private void writeAll(Iterator<Query> writes, BiConsumer<Key, WriteResult> results) throws InterruptedException {
        Bulk.await(client, writes, (key, verdict) -> results.accept(key, Results.ofWrite(verdict)));
    }

    private static <T> Iterator<Query> queries(Iterator<T> items, Function<T, Query> query) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(items, Spliterator.ORDERED), false)
                .map(query)
                .iterator();
    }

    /** Lists all keys, or those that begin with {@code prefix}. See {@link #keys(Optional, boolean)}. */
    public Iterator<ListedKey> keys(String prefix) {
        return keys(prefix.isEmpty() ? Optional.empty() : Optional.of(Key.of(prefix)), false);
    }

    /**
     * Lists keys in the order of the ring, page by page. Keys that are written or deleted meanwhile may be missing or
     * not. The iterator throws a {@link ListingException} if no node can give the next page, and after the last
     * key if a node has said that full disks may hide further keys.
     *
     * @param withValues whether to fetch the versions of each key
     */
    public Iterator<ListedKey> keys(Optional<Key> prefix, boolean withValues) {
        return new KeyIterator(this, prefix, withValues);
    }

    public StatorClient.Fetched fetch(String path) throws InterruptedException {
        return client.await(Query.get(path), Results::ofFetch);
    }
}
