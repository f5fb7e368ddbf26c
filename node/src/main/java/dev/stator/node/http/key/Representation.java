package dev.stator.node.http.key;

import dev.stator.node.http.message.Accept;
import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Body;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Json;
import dev.stator.node.http.message.JsonText;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Refused;
import dev.stator.node.http.message.Target;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.EntityTag;
import dev.stator.node.version.FieldObject;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The answer to a get (docs/reference/API.md): one version as raw bytes, several as JSON or multipart, none as a 404.
 */
final class Representation {
    private static final String MULTIPART = "multipart/mixed";
    private static final String JSON = "application/json";

    /** Clients limit the number of header lines; Python's http.client accepts a hundred. */
    private static final int LINK_LINES_MAX = 32;

    private Representation() {}

    /** @param values those of the state */
    static Answer of(
            Target.OfKey target, KeyState state, List<Version> values, ContextToken tokens, HttpHeaders request)
            throws Refused {
        String context = tokens.of(target.key(), state);
        Optional<String> version = target.version().filter(name -> !name.isEmpty());
        if (version.isPresent()) {
            for (Version candidate : values) {
                if (candidate.sibling().identity().toString().equals(version.get())) {
                    return one(candidate, values.size(), context, request);
                }
            }
            return notFound("the key has no version '" + version.get() + "'", state, context);
        }
        if (values.isEmpty()) {
            return notFound(
                    state.live().isEmpty() ? "the key has no value" : "the key is expired or deleted", state, context);
        }
        return values.size() == 1
                ? one(values.get(0), 1, context, request)
                : several(target, state, values, context, request);
    }

    private static Answer notFound(String detail, KeyState state, String context) {
        Problem problem = Problem.of(404, "not-found", detail);
        boolean isDeleted = state.values().isEmpty() && !state.live().isEmpty();
        return (isDeleted ? problem.with("deleted", true) : problem).answer().header(Headers.CONTEXT, context);
    }

    private static Answer one(Version version, int siblings, String context, HttpHeaders request) throws Refused {
        Sibling sibling = version.sibling();
        String tag = sibling.identity().toString();
        if (!Preconditions.matches(request, tag)) {
            return failed(request, context);
        }
        if (Preconditions.isNotModified(request, tag)) {
            return expiring(notModified(tag, context, siblings), sibling);
        }
        if (!acceptsEverything(request)) {
            requireAcceptable(Accept.of(request.getAll(HttpHeaderNames.ACCEPT)), sibling.contentType());
        }
        return expiring(new Answer(200), sibling)
                .header(HttpHeaderNames.CONTENT_TYPE, sibling.contentType())
                .header(HttpHeaderNames.ETAG, '"' + tag + '"')
                .header(HttpHeaderNames.LAST_MODIFIED, date(sibling.time()))
                .header(Headers.CONTEXT, context)
                .header(Headers.SIBLINGS, Integer.toString(siblings))
                .header(HttpHeaderNames.VARY, Headers.ACCEPT)
                .body(Body.of(sibling.content()));
    }

    private static Answer expiring(Answer answer, Sibling sibling) {
        return sibling.expires() == Sibling.NEVER ? answer : answer.header(Headers.EXPIRES, expires(sibling.expires()));
    }

    /** The usual case, in which the header need not be parsed. */
    private static boolean acceptsEverything(HttpHeaders request) {
        Iterator<String> accepted = request.valueStringIterator(HttpHeaderNames.ACCEPT);
        return !accepted.hasNext() || accepted.next().equals("*/*") && !accepted.hasNext();
    }

    /**
     * An Accept header that names a format for several versions is about those, and allows a single value of any type.
     */
    private static void requireAcceptable(Accept accept, String contentType) throws Refused {
        if (accept.quality(contentType) <= 0 && !accept.names(JSON) && !accept.names(MULTIPART)) {
            throw Accept.notAcceptable("the value is " + contentType);
        }
    }

    /** The failed condition, with the context of the current versions, which saves the client a get. */
    private static Answer failed(HttpHeaders request, String context) {
        return Preconditions.failed(request).answer().header(Headers.CONTEXT, context);
    }

    private static Answer notModified(String tag, String context, int siblings) {
        return new Answer(304)
                .header(HttpHeaderNames.ETAG, '"' + tag + '"')
                .header(Headers.CONTEXT, context)
                .header(Headers.SIBLINGS, Integer.toString(siblings))
                .header(HttpHeaderNames.VARY, Headers.ACCEPT);
    }

    private static Answer several(
            Target.OfKey target, KeyState state, List<Version> values, String context, HttpHeaders request)
            throws Refused {
        String tag = EntityTag.of(values).text();
        if (!Preconditions.matches(request, tag)) {
            return failed(request, context);
        }
        if (Preconditions.isNotModified(request, tag)) {
            return notModified(tag, context, values.size());
        }
        Accept accept = Accept.of(request.getAll(HttpHeaderNames.ACCEPT));
        double json = accept.quality(JSON);
        double multipart = accept.quality(MULTIPART);
        if (json <= 0 && multipart <= 0) {
            throw Accept.notAcceptable("the key has several versions, as application/json or multipart/mixed");
        }
        Answer answer = new Answer(300)
                .header(HttpHeaderNames.ETAG, '"' + tag + '"')
                .header(Headers.CONTEXT, context)
                .header(Headers.SIBLINGS, Integer.toString(values.size()))
                .header(HttpHeaderNames.VARY, Headers.ACCEPT);
        if (multipart > json) {
            String boundary = "stator-" + tag;
            answer.header(HttpHeaderNames.CONTENT_TYPE, MULTIPART + "; boundary=" + boundary)
                    .body(multipartBody(values, boundary));
        } else {
            answer.header(HttpHeaderNames.CONTENT_TYPE, Headers.JSON).body(jsonBody(values, new FieldObject(state)));
        }
        link(target, values, answer);
        return answer;
    }

    /** Adds a Link header for each version that fits; the body lists all of them. */
    private static void link(Target.OfKey target, List<Version> values, Answer answer) {
        for (Version version : values.subList(0, Math.min(values.size(), LINK_LINES_MAX))) {
            String line = "<" + target.versions() + version.sibling().identity() + ">; rel=\"alternate\"";
            if (!answer.hasRoomFor(Headers.LINK, line)) {
                return;
            }
            answer.addHeader(Headers.LINK, line);
        }
    }

    /** A date has whole seconds: the first one at which the value has expired. */
    static String expires(long millis) {
        return date(millis + 999);
    }

    @SuppressWarnings("JavaUtilDate") // for Netty's formatter, which is several times faster than that of java.time
    static String date(long millis) {
        return DateFormatter.format(new Date(millis));
    }

    static Body jsonBody(List<Version> values, FieldObject fields) {
        List<Body.Part> parts = new ArrayList<>();
        for (Version version : values) {
            Sibling sibling = version.sibling();
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("version", sibling.identity().toString());
            entry.put("contentType", sibling.contentType());
            entry.put("lastModified", Instant.ofEpochMilli(sibling.time()).toString());
            if (sibling.expires() != Sibling.NEVER) {
                entry.put("expires", Instant.ofEpochMilli(sibling.expires()).toString());
            }
            entry.put("size", sibling.size());
            String object = new String(Json.bytes(entry), StandardCharsets.UTF_8);
            String open =
                    object.substring(0, object.length() - 1) + (fields.is(version) ? JsonText.membersOf(fields) : "");
            parts.add(utf8((parts.isEmpty() ? "{\"siblings\":[" : "\"},") + open + ",\"value\":\""));
            parts.add(new Body.Part(sibling.content(), true));
        }
        parts.add(utf8("\"}]}"));
        return Body.of(parts);
    }

    /** The boundary contains a hash of the versions' ids, so a value cannot contain it by accident. */
    static Body multipartBody(List<Version> values, String boundary) {
        List<Body.Part> parts = new ArrayList<>();
        for (Version version : values) {
            Sibling sibling = version.sibling();
            parts.add(latin1((parts.isEmpty() ? "--" : "\r\n--") + boundary + "\r\nContent-Type: "
                    + sibling.contentType() + "\r\nContent-Length: " + sibling.size() + "\r\nETag: \""
                    + sibling.identity()
                    + "\"\r\nLast-Modified: " + date(sibling.time()) + expires(sibling)
                    + "\r\nStator-Version: "
                    + sibling.identity() + "\r\n\r\n"));
            parts.add(new Body.Part(sibling.content(), false));
        }
        parts.add(latin1("\r\n--" + boundary + "--\r\n"));
        return Body.of(parts);
    }

    private static String expires(Sibling sibling) {
        return sibling.expires() == Sibling.NEVER ? "" : "\r\nStator-Expires: " + expires(sibling.expires());
    }

    private static Body.Part utf8(String text) {
        return Body.Part.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Body.Part latin1(String text) {
        return Body.Part.of(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
