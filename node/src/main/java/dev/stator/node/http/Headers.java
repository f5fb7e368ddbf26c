package dev.stator.node.http;

import io.netty.util.AsciiString;

/** Names and values of headers that Netty does not define. */
final class Headers {
    static final AsciiString CONTEXT = AsciiString.cached("stator-context");
    static final AsciiString SIBLINGS = AsciiString.cached("stator-siblings");
    static final AsciiString WRITE = AsciiString.cached("stator-write");
    static final AsciiString WRITE_ID = AsciiString.cached("stator-write-id");
    static final AsciiString RETRY = AsciiString.cached("stator-retry");
    static final AsciiString TTL = AsciiString.cached("stator-ttl");
    static final AsciiString EXPIRES = AsciiString.cached("stator-expires");
    static final AsciiString TIMEOUT = AsciiString.cached("stator-timeout");
    static final AsciiString DEADLINE = AsciiString.cached("stator-deadline");
    static final AsciiString TIME = AsciiString.cached("stator-time");
    static final AsciiString PAGE_BYTES = AsciiString.cached("stator-page-bytes");
    static final AsciiString IGNORED = AsciiString.cached("stator-ignored");
    static final int IGNORED_CHARS_MAX = 100;
    static final AsciiString INCOMPLETE = AsciiString.cached("stator-incomplete");
    static final AsciiString PREFER = AsciiString.cached("prefer");
    static final AsciiString PREFERENCE_APPLIED = AsciiString.cached("preference-applied");
    static final AsciiString LINK = AsciiString.cached("link");

    static final AsciiString OCTET_STREAM = AsciiString.cached("application/octet-stream");
    static final AsciiString JSON = AsciiString.cached("application/json");
    static final AsciiString JSON_LINES = AsciiString.cached("application/x-ndjson");
    static final AsciiString PROBLEM_JSON = AsciiString.cached("application/problem+json");
    static final AsciiString ACCEPT = AsciiString.cached("Accept");

    private Headers() {}
}
