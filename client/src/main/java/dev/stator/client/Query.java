package dev.stator.client;

import dev.stator.ring.Key;
import dev.stator.ring.Utf8;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One request, independent of the node that gets it and of the number of attempts.
 *
 * @param key the key of the request, if it has one; the request goes to an owner of it
 * @param headers names and values in turn, lower case
 */
record Query(Optional<Key> key, HttpMethod method, String path, List<String> headers, byte[] body) {
    static final byte[] NO_BODY = {};
    static final String BATCH_PATH = "/v1/batch";
    private static final long TTL_MILLIS_MIN = 1_000;

    Query {
        Objects.requireNonNull(body, "the value is null");
    }

    static Query get(Key key) {
        return new Query(Optional.of(key), HttpMethod.GET, KeyPath.target(key), List.of(), NO_BODY);
    }

    static Query touch(Key key, Duration ttl) {
        return touch(key, List.of("stator-ttl", ttl.toMillis() + "ms"));
    }

    static Query touch(Key key, Instant until) {
        return touch(key, List.of("stator-expires", until.toString()));
    }

    private static Query touch(Key key, List<String> headers) {
        return new Query(Optional.of(key), HttpMethod.POST, KeyPath.target(key), headers, NO_BODY);
    }

    boolean isBatch() {
        return method == HttpMethod.POST && path.equals(BATCH_PATH);
    }

    boolean isTouch() {
        return method == HttpMethod.POST && !isBatch();
    }

    /** Returns whether this is a touch, or a patch that renews its object. */
    boolean renews() {
        return isTouch() || headers.contains("stator-ttl-scope");
    }

    /** Returns whether this is a put or a patch: the writes with a body, a content type and a TTL. */
    boolean hasValue() {
        return method == HttpMethod.PUT || method == HttpMethod.PATCH;
    }

    /** Returns the same write, of which an earlier attempt may still arrive. */
    Query repeated() {
        List<String> more = new ArrayList<>(headers);
        Collections.addAll(more, "stator-retry", "true");
        return new Query(key, method, path, more, body);
    }

    /** Returns the same write with a TTL that is shorter by this time, so that its value expires as it would have. */
    Query delayedBy(long nanos) {
        for (int i = 0; nanos > 0 && i < headers.size(); i += 2) {
            if (headers.get(i).equals("stator-ttl")) {
                long millis = Long.parseLong(headers.get(i + 1).replace("ms", "")) - nanos / 1_000_000;
                List<String> changed = new ArrayList<>(headers);
                changed.set(i + 1, Math.max(TTL_MILLIS_MIN, millis) + "ms");
                return new Query(key, method, path, changed, body);
            }
        }
        return this;
    }

    static Query get(String path) {
        if (path.chars().anyMatch(c -> c <= ' ')) {
            throw new IllegalArgumentException("spaces and control characters must be percent-encoded: '" + path + "'");
        }
        Utf8.bytes("the path", path); // Netty would send a question mark for half of a surrogate pair
        return new Query(Optional.empty(), HttpMethod.GET, path, List.of("accept", "application/json"), NO_BODY);
    }
}
