package dev.stator.spring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.client.BlockingClient;
import dev.stator.client.Context;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reaches the objects of sessions through the client, unless the {@link CircuitBreaker} is open. */
final class StoredObjects implements SessionObjects, AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TOO_LARGE = 413;
    private static final int DISK_FULL = 507;
    private static final long PROBE_PAUSE_MILLIS = 100;

    private interface Request<T> {
        T send() throws InterruptedException;
    }

    private final BlockingClient client;
    private final String prefix;
    private final CircuitBreaker breaker;

    StoredObjects(StatorClient client, String prefix) {
        this.client = client.blocking();
        this.prefix = prefix;
        // Each probe reads another key, since some keys may stay unavailable.
        this.breaker = new CircuitBreaker(
                () -> client.get(key(UUID.randomUUID().toString()))
                        .thenApply(read -> outageIn(read).isEmpty()),
                CompletableFuture.delayedExecutor(PROBE_PAUSE_MILLIS, TimeUnit.MILLISECONDS),
                System::nanoTime);
    }

    @Override
    public ObjectNode read(String name) {
        ReadResult result = get(name);
        if (result instanceof ReadResult.NotFound) {
            return JSON.createObjectNode();
        }
        return fieldsOf(result)
                .orElseThrow(() -> new SessionStoreException("another program has put a value into the session "
                        + key(name) + ": delete that key, and give each program a prefix of its own"));
    }

    @Override
    public void patch(String name, ObjectNode fields, Duration ttl) {
        require("save", send(() -> client.patch(key(name), fields.toString(), WriteOptions.PLAIN.withObjectTtl(ttl))));
    }

    @Override
    public boolean patchWithoutRenewal(String name, ObjectNode fields, Duration ttl) {
        WriteResult result = send(() -> client.patch(key(name), fields.toString(), WriteOptions.PLAIN.withTtl(ttl)));
        if (result instanceof WriteResult.Refused refused && refused.status() == TOO_LARGE) {
            return false;
        }
        require("index", result);
        return true;
    }

    /** Reads first: without a context, a fallback node may acknowledge a delete that covers nothing. */
    @Override
    public ObjectNode delete(String name) {
        ReadResult result = get(name);
        if (result instanceof ReadResult.Found found) {
            delete(name, found.context());
        } else if (result instanceof ReadResult.Siblings siblings) {
            delete(name, siblings.context());
        }
        return fieldsOf(result).orElseGet(JSON::createObjectNode);
    }

    @Override
    public void close() {
        breaker.close();
    }

    /**
     * Checks that the store answers, and that it can keep sessions.
     *
     * @throws IllegalStateException if the store refuses patches
     */
    void check() {
        StatorClient.Fetched fetched = send(() -> client.fetch("/v1/store"));
        if (fetched instanceof StatorClient.Nothing nothing) {
            throw new SessionStoreException("the store does not answer: " + nothing.reason());
        }
        if (fetched instanceof StatorClient.Page page
                && parse(page.answer().body())
                        .findValuesAsText("conflictResolution")
                        .contains("LastWriteWins")) {
            throw new IllegalStateException("the store has conflictResolution: LastWriteWins, with which a request"
                    + " could undo a logout: set stator.endpoints to a store with conflictResolution: Siblings");
        }
        get(SessionKeys.nameOf(""));
    }

    private void delete(String name, Context seen) {
        require("delete", send(() -> client.delete(key(name), WriteOptions.PLAIN.withContext(seen))));
    }

    private ReadResult get(String name) {
        ReadResult result = send(() -> client.get(key(name)));
        if (result instanceof ReadResult.Failed failed) {
            throw new SessionStoreException("the store cannot read a session: " + failed.reason());
        }
        return result;
    }

    private static void require(String verb, WriteResult result) {
        if (!(result instanceof WriteResult.Written)) {
            throw new SessionStoreException("the store cannot " + verb + " a session: " + result);
        }
    }

    private <T> T send(Request<T> request) {
        long begun = breaker.admit();
        try {
            T result = request.send();
            if (!(result instanceof StatorClient.Page)) { // a node serves pages without a quorum
                outageIn(result).ifPresentOrElse(reason -> breaker.timedOut(begun, reason), breaker::succeeded);
            }
            return result;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SessionStoreException("the thread was interrupted while it waited for the store");
        }
    }

    /** Returns the reason of a result that may mean that the store is down. A store with full disks still reads. */
    private static Optional<String> outageIn(Object result) {
        return switch (result) {
            case ReadResult.Failed failed -> Optional.of(failed.reason());
            case WriteResult.NotApplied failed when failed.status() != DISK_FULL -> Optional.of(failed.reason());
            case WriteResult.Unknown failed -> Optional.of(failed.reason());
            case StatorClient.Nothing nothing -> Optional.of(nothing.reason());
            default -> Optional.empty();
        };
    }

    private static Optional<ObjectNode> fieldsOf(ReadResult result) {
        return result instanceof ReadResult.Found found && parse(found.value()) instanceof ObjectNode fields
                ? Optional.of(fields)
                : Optional.empty();
    }

    private static JsonNode parse(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            return JSON.missingNode();
        }
    }

    private Key key(String name) {
        return Key.of(prefix + name);
    }
}
