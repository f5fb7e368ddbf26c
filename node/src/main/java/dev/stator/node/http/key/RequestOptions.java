package dev.stator.node.http.key;

import dev.stator.node.http.message.Accept;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Refused;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.ImportMarks;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import dev.stator.ring.text.Durations;
import dev.stator.ring.text.Times;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the headers of a request. The node answers a malformed header with a 400 and never ignores it. */
@ForReleasesWithout(Addition.EXACT_EXPIRIES)
public final class RequestOptions {
    static final int TIMEOUT_DEFAULT_MILLIS = 5_000;
    static final int TIMEOUT_MAX_MILLIS = 10_000;
    private static final int WRITE_ID_MAX = 64;

    private static final long TTL_MIN_MILLIS = 1_000;
    static final long TTL_MAX_MILLIS = Duration.ofDays(3_650).toMillis();

    private static final Pattern EPOCH_MILLIS = Pattern.compile("\\d{13}");
    private static final Pattern EPOCH_SECONDS = Pattern.compile("\\d{10}(\\.\\d+)?");

    private RequestOptions() {}

    /** The value of a header that may occur only once. */
    static @Nullable String only(HttpHeaders headers, CharSequence name) throws Refused {
        Iterator<String> values = headers.valueStringIterator(name);
        if (!values.hasNext()) {
            return null;
        }
        String value = values.next();
        if (values.hasNext()) {
            throw Refused.badRequest(name + " is given more than once");
        }
        return value;
    }

    /** Parses {@code Stator-Timeout}, such as {@code 500ms} or {@code 2s}; the limit is ten seconds. */
    public static int timeoutMillis(HttpHeaders headers) throws Refused {
        String text = only(headers, Headers.TIMEOUT);
        if (text == null) {
            return TIMEOUT_DEFAULT_MILLIS;
        }
        long millis = Durations.parse(text.strip())
                .filter(_ -> text.strip().endsWith("s"))
                .orElseThrow(() -> Refused.badRequest("Stator-Timeout must be like 500ms or 2s, not '" + text + "'"))
                .toMillis();
        if (millis == 0) {
            throw Refused.badRequest("Stator-Timeout must be more than 0");
        }
        return (int) Math.min(millis, TIMEOUT_MAX_MILLIS);
    }

    /** Parses {@code Stator-Ttl}, such as {@code 90s} or {@code 12h}; 0 without the header. */
    static long ttlMillis(HttpHeaders headers) throws Refused {
        String text = only(headers, Headers.TTL);
        if (text == null) {
            return 0;
        }
        long millis = Durations.parse(text.strip())
                .orElseThrow(
                        () -> Refused.badRequest("Stator-Ttl must be like 90s, 15m, 12h or 30d, not '" + text + "'"))
                .toMillis();
        if (millis < TTL_MIN_MILLIS || millis > TTL_MAX_MILLIS) {
            throw Refused.badRequest("Stator-Ttl must be from 1s to 3650d (ten years), not '" + text + "'");
        }
        return millis;
    }

    static boolean hasExpiry(HttpHeaders headers) {
        return headers.contains(Headers.TTL) || headers.contains(Headers.EXPIRES);
    }

    /** Parses {@code Stator-Ttl-Scope}, which is {@code fields} without the header. */
    static boolean isScopeObject(HttpHeaders headers) throws Refused {
        String text = only(headers, Headers.TTL_SCOPE);
        if (text != null && !text.strip().matches("(?i)object|fields")) {
            throw Refused.badRequest("Stator-Ttl-Scope must be object or fields, not '" + text + "'");
        }
        if (text != null && !hasExpiry(headers)) {
            throw Refused.badRequest("Stator-Ttl-Scope needs Stator-Ttl or Stator-Expires");
        }
        return text != null && text.strip().equalsIgnoreCase("object");
    }

    /** Parses {@code Stator-Deadline}, and refuses a request that comes after it. */
    public static OptionalLong deadline(HttpHeaders headers) throws Refused {
        String text = only(headers, Headers.DEADLINE);
        if (text == null) {
            return OptionalLong.empty();
        }
        long deadline = epochMillis("Stator-Deadline", text.strip());
        long now = System.currentTimeMillis();
        if (deadline <= now) {
            throw new Refused(KeyResource.late("Stator-Deadline has passed: " + byTheClock(deadline, now)));
        }
        return OptionalLong.of(deadline);
    }

    /**
     * Returns whether {@code Stator-Ttl} takes precedence over {@code Stator-Expires}, which a client may have copied
     * from an answer. An import sends the TTL only for older nodes, since a TTL ends later by the delay of its request.
     */
    public static boolean prefersTtl(HttpHeaders headers) throws Refused {
        return headers.contains(Headers.TTL) && !isImport(headers);
    }

    /** Returns whether an import's {@code Stator-Expires} takes precedence over its {@code Stator-Ttl}. */
    public static boolean prefersExpires(HttpHeaders headers) throws Refused {
        return headers.contains(Headers.EXPIRES) && isImport(headers);
    }

    private static boolean isImport(HttpHeaders headers) throws Refused {
        return writeId(headers).filter(ImportMarks::isWriteId).isPresent();
    }

    /** Parses {@code Stator-Expires}, unless a TTL takes precedence. Only an import may name a time that has passed. */
    static OptionalLong expires(HttpHeaders headers, long now) throws Refused {
        String text = only(headers, Headers.EXPIRES);
        if (text == null || prefersTtl(headers)) {
            return OptionalLong.empty();
        }
        long expires = epochMillis("Stator-Expires", text.strip());
        if ((expires <= now && !isImport(headers)) || expires - now > TTL_MAX_MILLIS) {
            throw Refused.badRequest("Stator-Expires must be within the next 3650 days: " + byTheClock(expires, now));
        }
        return OptionalLong.of(expires);
    }

    private static String byTheClock(long given, long now) {
        return "it names " + Instant.ofEpochMilli(given) + ", and the node's clock shows " + Instant.ofEpochMilli(now);
    }

    /** Parses a time, which may also be seconds or milliseconds since 1970. */
    static long epochMillis(String header, String text) throws Refused {
        if (EPOCH_MILLIS.matcher(text).matches()) {
            return Long.parseLong(text);
        } else if (EPOCH_SECONDS.matcher(text).matches()) {
            return Math.round(Double.parseDouble(text) * 1000);
        }
        return Times.parse(text)
                .orElseThrow(() -> Refused.badRequest(header
                        + " must be a time with its zone, like 2030-03-04T10:00:00Z or "
                        + "Mon, 04 Mar 2030 10:00:00 GMT, or seconds or milliseconds since 1970, not '" + text + "'"))
                .toEpochMilli();
    }

    static Optional<CausalContext> context(HttpHeaders headers, ContextToken tokens, Key key) throws Refused {
        String token = only(headers, Headers.CONTEXT);
        if (token == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(tokens.decode(key, token.strip()));
        } catch (MalformedBytesException e) {
            throw Refused.badRequest("Stator-Context: " + e.getMessage());
        }
    }

    static Optional<String> writeId(HttpHeaders headers) throws Refused {
        String id = only(headers, Headers.WRITE_ID);
        if (id == null) {
            return Optional.empty();
        }
        if (id.isEmpty() || id.length() > WRITE_ID_MAX || !id.chars().allMatch(c -> c > 0x20 && c < 0x7f)) {
            throw Refused.badRequest("Stator-Write-Id must have 1 to " + WRITE_ID_MAX + " visible ASCII characters");
        }
        return Optional.of(id);
    }

    /** Whether an earlier attempt of this write may still arrive. */
    public static boolean isRetry(HttpHeaders headers) throws Refused {
        String text = only(headers, Headers.RETRY);
        if (text != null && !text.strip().matches("(?i)true|false")) {
            throw Refused.badRequest("Stator-Retry must be true or false, not '" + text + "'");
        }
        return text != null && Boolean.parseBoolean(text.strip());
    }

    /** Refuses malformed headers of a get, even if its answer does not depend on them. */
    static void requireReadable(HttpHeaders headers, ContextToken tokens, Key key) throws Refused {
        context(headers, tokens, key);
        Preconditions.requireReadable(headers);
        requireAccept(headers);
    }

    /** Refuses a malformed Accept header. */
    static void requireAccept(HttpHeaders headers) throws Refused {
        Accept.of(headers.getAll(HttpHeaderNames.ACCEPT));
    }

    /** Whether Prefer contains {@code return=representation}, also with spaces and parameters (RFC 7240 §2). */
    static boolean prefersRepresentation(HttpHeaders headers) {
        for (String value : headers.getAll(Headers.PREFER)) {
            for (String preference : value.split(",", -1)) {
                String wanted = preference.split(";", 2)[0].replaceAll("[\" \t]", "");
                if (wanted.equalsIgnoreCase("return=representation")) {
                    return true;
                }
            }
        }
        return false;
    }
}
