package dev.stator.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;

/**
 * Reaches the objects of sessions through the client. A key is the prefix and the SHA-256 of the session ID. So any
 * cookie gives a valid key, and lists, logs and backups show no ID with which a reader could act as the user.
 */
final class StoredObjects implements SessionObjects {
    private static final ObjectMapper JSON = new ObjectMapper();

    private interface Request<T> {
        T send() throws InterruptedException;
    }

    private final BlockingClient client;
    private final String prefix;

    StoredObjects(StatorClient client, String prefix) {
        this.client = client.blocking();
        this.prefix = prefix;
    }

    @Override
    public ObjectNode read(String id) {
        ReadResult result = get(id);
        if (result instanceof ReadResult.NotFound) {
            return JSON.createObjectNode();
        }
        if (result instanceof ReadResult.Found found && parse(found.value()) instanceof ObjectNode fields) {
            return fields;
        }
        throw new SessionStoreException("another program has put a value into the session " + key(id)
                + ": delete that key, and give each program a prefix of its own");
    }

    @Override
    public void patch(String id, ObjectNode fields, Duration ttl) {
        write("save", () -> client.patch(key(id), fields.toString(), WriteOptions.PLAIN.withObjectTtl(ttl)));
    }

    /** Reads first: without a context, a fallback node may acknowledge a delete that covers nothing. */
    @Override
    public void delete(String id) {
        ReadResult result = get(id);
        if (result instanceof ReadResult.Found found) {
            delete(id, found.context());
        } else if (result instanceof ReadResult.Siblings siblings) {
            delete(id, siblings.context());
        }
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
        get("");
    }

    private void delete(String id, Context seen) {
        write("delete", () -> client.delete(key(id), WriteOptions.PLAIN.withContext(seen)));
    }

    private ReadResult get(String id) {
        ReadResult result = send(() -> client.get(key(id)));
        if (result instanceof ReadResult.Failed failed) {
            throw new SessionStoreException("the store cannot read a session: " + failed.reason());
        }
        return result;
    }

    private static void write(String verb, Request<WriteResult> request) {
        WriteResult result = send(request);
        if (!(result instanceof WriteResult.Written)) {
            throw new SessionStoreException("the store cannot " + verb + " a session: " + result);
        }
    }

    private static <T> T send(Request<T> request) {
        try {
            return request.send();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SessionStoreException("the thread was interrupted while it waited for the store");
        }
    }

    private static JsonNode parse(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            return JSON.missingNode();
        }
    }

    private Key key(String id) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(id.getBytes(UTF_8));
            return Key.of(prefix + HexFormat.of().formatHex(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
