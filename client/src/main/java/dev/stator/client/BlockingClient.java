package dev.stator.client;

import dev.stator.ring.Key;
import io.netty.handler.codec.http.HttpMethod;
import java.util.Iterator;
import java.util.Optional;

/**
 * A {@link StatorClient} whose methods block until the answer is there. An interrupt gives up the operation.
 */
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

    public WriteResult delete(Key key, WriteOptions options) throws InterruptedException {
        return client.await(client.write(HttpMethod.DELETE, key, options, Query.NO_BODY), Results::ofWrite);
    }

    /** Lists all keys, or those that begin with {@code prefix}. See {@link #keys(Optional, boolean)}. */
    public Iterator<ListedKey> keys(String prefix) {
        return keys(prefix.isEmpty() ? Optional.empty() : Optional.of(Key.of(prefix)), false);
    }

    /**
     * Lists keys in the order of the ring, page by page. Keys that are written or deleted meanwhile may be missing or
     * not. The iterator throws a {@link ListingException} if no node can give the next page.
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
