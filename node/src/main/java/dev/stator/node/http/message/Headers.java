package dev.stator.node.http.message;

import io.netty.util.AsciiString;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Names and values of headers that Netty does not define. */
public final class Headers {
    public static final AsciiString CONTEXT = AsciiString.cached("stator-context");
    public static final AsciiString SIBLINGS = AsciiString.cached("stator-siblings");
    public static final AsciiString WRITE = AsciiString.cached("stator-write");
    public static final AsciiString WRITE_ID = AsciiString.cached("stator-write-id");
    public static final AsciiString RETRY = AsciiString.cached("stator-retry");
    public static final AsciiString TTL = AsciiString.cached("stator-ttl");
    public static final AsciiString TTL_SCOPE = AsciiString.cached("stator-ttl-scope");
    public static final AsciiString EXPIRES = AsciiString.cached("stator-expires");
    public static final AsciiString TIMEOUT = AsciiString.cached("stator-timeout");
    public static final AsciiString DEADLINE = AsciiString.cached("stator-deadline");
    public static final AsciiString TIME = AsciiString.cached("stator-time");
    public static final AsciiString PAGE_BYTES = AsciiString.cached("stator-page-bytes");
    public static final AsciiString IGNORED = AsciiString.cached("stator-ignored");
    public static final int IGNORED_CHARS_MAX = 100;
    public static final AsciiString INCOMPLETE = AsciiString.cached("stator-incomplete");
    public static final AsciiString PREFER = AsciiString.cached("prefer");
    public static final AsciiString PREFERENCE_APPLIED = AsciiString.cached("preference-applied");
    public static final AsciiString LINK = AsciiString.cached("link");

    public static final AsciiString OCTET_STREAM = AsciiString.cached("application/octet-stream");
    public static final AsciiString JSON = AsciiString.cached("application/json");
    public static final AsciiString JSON_LINES = AsciiString.cached("application/x-ndjson");
    public static final String MERGE_PATCH = "application/merge-patch+json";
    /** The type of a patch with a whole object, as an import sends it. */
    public static final String WHOLE_OBJECT = "application/vnd.stator.fields+json";

    static final AsciiString PROBLEM_JSON = AsciiString.cached("application/problem+json");
    public static final AsciiString ACCEPT = AsciiString.cached("Accept");

    private Headers() {}

    /** A content type without its parameters, in lower case; empty for none. */
    public static String mediaType(@Nullable String contentType) {
        return contentType == null ? "" : contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }
}
