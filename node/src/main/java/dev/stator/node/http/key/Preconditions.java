package dev.stator.node.http.key;

import dev.stator.node.http.message.Incoming;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Refused;
import dev.stator.node.message.Condition;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;

/**
 * The preconditions of RFC 9110 §13.1. The node evaluates If-Match and If-None-Match of keys.
 *
 * <p>It supports no dates: Last-Modified has whole seconds and comes from the clocks of several nodes, so a key may
 * change and keep its date. A read ignores dates and If-Range, and answers with the whole present value, which is right
 * for every client. A write refuses them, since a client that relies on the condition would overwrite a newer value. An
 * ETag beside the date takes precedence (§13.2.2), so that pair is allowed.
 */
public final class Preconditions {
    private static final String USE_ETAGS = "a date cannot tell whether a key has changed: send its ETag in ";

    private Preconditions() {}

    private static void requireWith(HttpHeaders headers, CharSequence date, CharSequence tags) throws Refused {
        if (headers.contains(date) && !headers.contains(tags)) {
            throw Refused.badRequest(date + ": " + USE_ETAGS + tags);
        }
    }

    /** Refuses ETags, for resources without one. */
    public static void requireNone(HttpHeaders headers) throws Refused {
        requireNoMatch(headers);
        if (headers.contains(HttpHeaderNames.IF_NONE_MATCH)) {
            throw Refused.badRequest("if-none-match: only keys and the ring have ETags");
        }
    }

    /** Refuses {@code If-Match}, which no weak ETag fulfils. */
    public static void requireNoMatch(HttpHeaders headers) throws Refused {
        if (headers.contains(HttpHeaderNames.IF_MATCH)) {
            throw Refused.badRequest("if-match: only keys have strong ETags");
        }
    }

    /** The condition of a write. */
    public static Condition ofWrite(HttpHeaders headers) throws Refused {
        requireWith(headers, HttpHeaderNames.IF_MODIFIED_SINCE, HttpHeaderNames.IF_NONE_MATCH);
        requireWith(headers, HttpHeaderNames.IF_UNMODIFIED_SINCE, HttpHeaderNames.IF_MATCH);
        if (headers.contains(HttpHeaderNames.IF_RANGE)) {
            throw Refused.badRequest("If-Range: a write replaces the whole value and has no ranges");
        }
        List<String> match = headers.getAll(HttpHeaderNames.IF_MATCH);
        List<String> noneMatch = headers.getAll(HttpHeaderNames.IF_NONE_MATCH);
        if (match.isEmpty() && noneMatch.isEmpty()) {
            return Condition.NONE;
        }
        if (!match.isEmpty() && !noneMatch.isEmpty()) {
            throw Refused.badRequest("If-Match and If-None-Match cannot both be given");
        }
        return match.isEmpty()
                ? new Condition(Condition.Test.NONE_MATCH, entityTags("If-None-Match", noneMatch, true))
                : new Condition(Condition.Test.MATCH, entityTags("If-Match", match, false));
    }

    /** Refuses malformed conditions of a get, even if its answer does not depend on them. */
    public static void requireReadable(HttpHeaders headers) throws Refused {
        matches(headers, "");
        isNotModified(headers, "");
    }

    /** Whether a get has no {@code If-Match}, or one that contains this tag. */
    static boolean matches(HttpHeaders headers, String entityTag) throws Refused {
        List<String> values = headers.getAll(HttpHeaderNames.IF_MATCH);
        return values.isEmpty() || contains(entityTags("If-Match", values, false), entityTag);
    }

    /** Whether a get has an {@code If-None-Match} that contains this tag. */
    public static boolean isNotModified(HttpHeaders headers, String entityTag) throws Refused {
        List<String> values = headers.getAll(HttpHeaderNames.IF_NONE_MATCH);
        return !values.isEmpty() && contains(entityTags("If-None-Match", values, true), entityTag);
    }

    private static boolean contains(List<String> tags, String entityTag) {
        return tags.isEmpty() || tags.contains(entityTag);
    }

    /** The answer if {@code If-Match} or {@code If-None-Match} does not hold. */
    static Problem failed(HttpHeaders headers) {
        boolean isWeak = headers.getAll(HttpHeaderNames.IF_MATCH).stream().anyMatch(value -> value.contains("W/\""));
        String hint = isWeak
                ? "; a weak ETag (W/\"...\") never matches in If-Match: send it without W/, as the node returned it"
                : "";
        return Problem.of(412, "condition-failed", "the condition does not hold" + hint);
    }

    /**
     * Parses a list of tags; {@code *} gives an empty one. If {@code weakIsEnough}, a weak tag matches the strong tag
     * with the same text; otherwise it matches nothing.
     */
    private static List<String> entityTags(String header, List<String> values, boolean weakIsEnough) throws Refused {
        List<String> tags = new ArrayList<>();
        for (String value : values) {
            if (value.length() > Incoming.HEADERS_MAX_BYTES) { // a batch has no limit on its fields
                throw tooLong(header);
            }
            String rest = value.strip();
            if (rest.equals("*") || rest.equals("\"*\"") || rest.equals("W/\"*\"")) { // some libraries quote each tag
                if (values.size() > 1) {
                    throw Refused.badRequest(header + " is either * or a list");
                }
                return List.of();
            }
            while (!rest.isEmpty()) {
                if (rest.startsWith(",")) { // a list may have empty elements (RFC 9110 §5.6.1)
                    rest = rest.substring(1).strip();
                    continue;
                }
                boolean isWeak = rest.startsWith("W/");
                String quoted = isWeak ? rest.substring(2) : rest;
                int end = quoted.startsWith("\"") ? quoted.indexOf('"', 1) : -1;
                if (end < 0) {
                    throw Refused.badRequest(header + " must be * or a list of quoted ETags, not '" + value + "'");
                }
                String tag = quoted.substring(1, end);
                if (tag.equals("*")) {
                    throw Refused.badRequest(header + " is either * or a list");
                }
                if (tags.size() == Condition.TAGS_MAX || tag.length() > Condition.TAG_CHARACTERS_MAX) {
                    throw tooLong(header);
                }
                tags.add(isWeak && !weakIsEnough ? "W/" + tag : tag);
                rest = quoted.substring(end + 1).strip();
                if (!rest.isEmpty() && !rest.startsWith(",")) {
                    throw Refused.badRequest(header + " must be * or a list of quoted ETags, not '" + value + "'");
                }
            }
        }
        if (tags.isEmpty()) {
            throw Refused.badRequest(header + " is empty");
        }
        return List.copyOf(tags);
    }

    private static Refused tooLong(String header) {
        return Refused.badRequest(header + " may have at most " + Condition.TAGS_MAX + " ETags of "
                + Condition.TAG_CHARACTERS_MAX + " characters, and " + Incoming.HEADERS_MAX_BYTES + " in all");
    }
}
