package dev.stator.node.http.message;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An error for clients (RFC 9457): {@code application/problem+json} with type, title, status, detail and further
 * fields.
 */
public record Problem(int status, String type, String detail, Map<String, Object> fields, Map<String, String> headers) {

    /** The outcome of a write that was not applied and never will be. */
    public static final String NOT_APPLIED = "not-applied";

    /** The outcome of a write that may have been applied, or may still be. */
    public static final String UNKNOWN = "unknown";

    private static final String OVERLOADED = "overloaded";

    /** The refusal of a request by an overloaded node. */
    public static Problem overloaded(String detail) {
        return of(503, OVERLOADED, detail).retryAfterSeconds(1);
    }

    public static Problem batchTooLarge(String detail) {
        return of(413, "batch-too-large", detail);
    }

    /** The answer after a bug in the node. The outcome of a write is unknown. */
    public static Problem ofBug(boolean isWrite) {
        Problem problem = of(500, "internal-error", "internal error; see the node's log for the cause");
        return isWrite ? problem.with("outcome", UNKNOWN) : problem;
    }

    public static Problem of(int status, String type, String detail) {
        return new Problem(status, type, detail, Map.of(), Map.of());
    }

    public Problem with(String field, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(fields);
        more.put(field, value);
        return new Problem(status, type, detail, more, headers);
    }

    public Problem withHeader(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new Problem(status, type, detail, fields, more);
    }

    public Problem retryAfterSeconds(int seconds) {
        return withHeader("retry-after", Integer.toString(seconds));
    }

    /** Adds the outcome "not-applied", unless the problem has an outcome. */
    public Problem ofWrite() {
        return fields.containsKey("outcome") ? this : with("outcome", NOT_APPLIED);
    }

    public String typeUri() {
        return "https://stator.dev/problems/" + type;
    }

    public String title() {
        return HttpResponseStatus.valueOf(status).reasonPhrase();
    }

    byte[] json() {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("type", typeUri());
        body.put("title", title());
        body.put("status", status);
        body.put("detail", detail);
        body.putAll(fields);
        return Json.bytes(body);
    }

    /** The answer to a refused request; for a write it says that nothing was applied. */
    public Answer answerTo(HttpMethod method) {
        return (Incoming.isRead(method) ? this : ofWrite()).answer();
    }

    public Answer answer() {
        Answer answer = new Answer(status)
                .header(HttpHeaderNames.CONTENT_TYPE, Headers.PROBLEM_JSON)
                .header(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .problem(this);
        headers.forEach(answer::header);
        return type.equals(OVERLOADED) ? answer.shed() : answer;
    }
}
