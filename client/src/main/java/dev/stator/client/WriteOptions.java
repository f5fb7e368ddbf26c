package dev.stator.client;

import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Options of a put, patch or delete.
 *
 * @param context the versions to replace; without a context the write replaces all versions
 * @param contentType media type of the value; empty means {@code application/octet-stream}, and for a patch {@code
 *     application/merge-patch+json}
 * @param ifMatch write only if the key has this ETag
 * @param ifAbsent write only if the key has no value
 * @param writeId idempotency key for retries by the caller; by default the client generates one
 * @param ttl after which the value of a put, or each field that a patch sets, is deleted: a second to ten years
 * @param renewsObject whether the TTL of a patch also renews the fields that it does not name
 * @param expires when the value of a put, or each field that a patch sets, is deleted, unless there is a TTL
 */
public record WriteOptions(
        Optional<Context> context,
        String contentType,
        Optional<String> ifMatch,
        boolean ifAbsent,
        Optional<String> writeId,
        Optional<Duration> ttl,
        boolean renewsObject,
        Optional<Instant> expires) {
    public static final WriteOptions PLAIN =
            new WriteOptions(Optional.empty(), "", Optional.empty(), false, Optional.empty(), Optional.empty());

    /** Refuses values that do not fit into one header line. */
    public WriteOptions {
        requireHeaderValue("contentType", contentType);
        ifMatch.ifPresent(etag -> requireHeaderValue("ifMatch", etag));
        writeId.ifPresent(id -> requireHeaderValue("writeId", id));
    }

    /** Options without an expiry time. */
    public WriteOptions(
            Optional<Context> context,
            String contentType,
            Optional<String> ifMatch,
            boolean ifAbsent,
            Optional<String> writeId,
            Optional<Duration> ttl,
            boolean renewsObject) {
        this(context, contentType, ifMatch, ifAbsent, writeId, ttl, renewsObject, Optional.empty());
    }

    /** Options whose TTL renews nothing else. */
    public WriteOptions(
            Optional<Context> context,
            String contentType,
            Optional<String> ifMatch,
            boolean ifAbsent,
            Optional<String> writeId,
            Optional<Duration> ttl) {
        this(context, contentType, ifMatch, ifAbsent, writeId, ttl, false);
    }

    private static void requireHeaderValue(String field, String value) {
        if (value.chars().anyMatch(c -> c < ' ' || c > '~')) {
            throw new IllegalArgumentException(field + " must be printable ASCII: '" + value + "'");
        }
    }

    public WriteOptions withContext(Context seen) {
        return new WriteOptions(Optional.of(seen), contentType, ifMatch, ifAbsent, writeId, ttl, renewsObject, expires);
    }

    public WriteOptions withContentType(String type) {
        return new WriteOptions(context, type, ifMatch, ifAbsent, writeId, ttl, renewsObject, expires);
    }

    public WriteOptions withIfMatch(String etag) {
        return new WriteOptions(context, contentType, Optional.of(etag), ifAbsent, writeId, ttl, renewsObject, expires);
    }

    public WriteOptions withIfAbsent() {
        return new WriteOptions(context, contentType, ifMatch, true, writeId, ttl, renewsObject, expires);
    }

    public WriteOptions withWriteId(String id) {
        return new WriteOptions(context, contentType, ifMatch, ifAbsent, Optional.of(id), ttl, renewsObject, expires);
    }

    public WriteOptions withTtl(Duration lifetime) {
        return new WriteOptions(
                context, contentType, ifMatch, ifAbsent, writeId, Optional.of(lifetime), false, expires);
    }

    /**
     * Returns options with a TTL for all that the key holds: a patch also renews the fields that it does not name, as a
     * touch does. For other writes this is {@link #withTtl}, since the TTL of a put covers its whole value anyway.
     */
    public WriteOptions withObjectTtl(Duration lifetime) {
        return new WriteOptions(context, contentType, ifMatch, ifAbsent, writeId, Optional.of(lifetime), true, expires);
    }

    /**
     * Returns options with the time at which the value expires, by the store's clock. Unlike the end of a TTL, it does
     * not depend on how long the request takes. A time that has passed is refused, and a TTL takes precedence.
     */
    public WriteOptions withExpiry(Instant end) {
        return new WriteOptions(context, contentType, ifMatch, ifAbsent, writeId, ttl, renewsObject, Optional.of(end));
    }

    /** Returns HTTP headers, names and values in turn. */
    List<String> headers(HttpMethod method, String id) {
        List<String> headers = new ArrayList<>(6);
        Collections.addAll(headers, "stator-write-id", id);
        if (writeId.isPresent()) { // the caller may have sent it before
            Collections.addAll(headers, "stator-retry", "true");
        }
        if (!contentType.isEmpty()) {
            Collections.addAll(headers, "content-type", contentType);
        }
        context.ifPresent(seen -> Collections.addAll(headers, "stator-context", seen.token()));
        ifMatch.ifPresent(etag -> Collections.addAll(headers, "if-match", etag));
        if (ifAbsent) {
            Collections.addAll(headers, "if-none-match", "*");
        }
        ttl.ifPresent(lifetime -> Collections.addAll(headers, "stator-ttl", lifetime.toMillis() + "ms"));
        expires.ifPresent(end -> Collections.addAll(headers, "stator-expires", end.toString()));
        if (renewsObject && method == HttpMethod.PATCH) {
            Collections.addAll(headers, "stator-ttl-scope", "object");
        }
        return headers;
    }
}
