package dev.stator.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the answers of nodes from those of anything else, such as a gateway's maintenance page. It relies only on what
 * the nodes of every release send. Pure.
 *
 * <ul>
 *   <li>An error has the type of a node's problem, or a header that only nodes send.
 *   <li>The result for a key has a context. That of a write has the status 204, or says which nodes hold the write.
 *   <li>The answer to a batch has results.
 *   <li>A page of a list has the type of JSON Lines, and whole lines of keys.
 *   <li>The store, the ring and the place of a key are JSON objects with their fields. An unchanged ring has
 *       an ETag.
 * </ul>
 */
final class NodeAnswers {
    /** A gateway gives these statuses before it passes a request on. Any other may replace the answer of a node. */
    private static final Set<Integer> REFUSALS = Set.of(400, 401, 403, 413, 414, 429, 431);

    private static final String NO_NODE = "something other than a node answered";

    private NodeAnswers() {}

    /** Returns the answer, with its {@link Answer#flaw} if no node has given it as it is. */
    static Answer checked(Query query, Answer answer) {
        return answer.isForeign()
                ? answer
                : flaw(query, answer).map(answer::withFlaw).orElse(answer);
    }

    /** Returns whether the answer rules out that its attempt has applied a write. */
    static boolean deniesWrite(Answer answer) {
        return ProblemReader.saysNotApplied(answer) || answer.isForeign() && REFUSALS.contains(answer.status());
    }

    private static Optional<String> flaw(Query query, Answer answer) {
        String path = query.path();
        String resource = path.contains("?") ? path.substring(0, path.indexOf('?')) : path;
        if (answer.status() >= 400) {
            return unless(hasHeaderOfANode(answer) || ProblemReader.isOfANode(answer));
        } else if (query.isBatch()) {
            return unless(answer.status() == 200 && beginsWithResults(answer.body()));
        } else if (query.method() != HttpMethod.GET) {
            return unless(answer.has("stator-context") && (answer.status() == 204 || answer.has("stator-write")));
        } else if (query.key().isPresent() || resource.startsWith("/v1/keys/") || hasParameter(path, "key=")) {
            return resource.equals("/v1/ring/locate") ? objectFlaw(answer, "partition", "owners") : keyFlaw(answer);
        } else if (resource.startsWith("/v1/ring/locate/")) {
            return objectFlaw(answer, "partition", "owners");
        }
        return switch (resource) {
            case "/v1/keys" -> pageFlaw(answer, hasParameter(path, "values=true"), hasParameter(path, "valuesSince="));
            case "/v1/store" -> objectFlaw(answer, "name", "clusterId", "settings");
            case "/v1/ring" -> answer.status() == 304 ? unless(answer.has("etag")) : objectFlaw(answer, "members");
            default -> unless(hasHeaderOfANode(answer));
        };
    }

    private static boolean hasParameter(String path, String beginning) {
        return path.contains("?" + beginning) || path.contains("&" + beginning);
    }

    private static boolean hasHeaderOfANode(Answer answer) {
        return answer.has("stator-time") || answer.has("stator-context");
    }

    private static Optional<String> keyFlaw(Answer answer) {
        return unless(answer.has("stator-context"));
    }

    private static Optional<String> objectFlaw(Answer answer, String... fields) {
        return unless(answer.status() == 200
                && fields(answer.body(), 0, answer.body().length).containsAll(List.of(fields)));
    }

    /** An empty page ends a list, so it needs a further sign: nodes without {@code Stator-Time} send "no-cache". */
    private static Optional<String> pageFlaw(Answer answer, boolean hasValues, boolean hasBareSums) {
        byte[] body = answer.body();
        if (answer.status() != 200
                || !answer.header("content-type").toLowerCase(Locale.ROOT).startsWith("application/x-ndjson")
                || body.length == 0
                        && !hasHeaderOfANode(answer)
                        && !answer.header("cache-control").contains("no-cache")) {
            return Optional.of(NO_NODE);
        }
        String announced = answer.header("stator-page-bytes");
        if (!announced.isEmpty() && !announced.equals(Integer.toString(body.length))
                || body.length > 0 && body[body.length - 1] != '\n') {
            return Optional.of(NO_NODE + ", or cut off its page of keys");
        }
        int begin = 0;
        for (int end = 0; end < body.length; end++) {
            if (body[end] == '\n') {
                Set<String> fields = fields(body, begin, end - begin);
                boolean isKey = (fields.contains("key") || fields.contains("keyBase64"))
                        && (hasBareSums && fields.contains("sum")
                                || fields.contains("size") && (!hasValues || fields.contains("versions")));
                if (!isKey && !(end == body.length - 1 && fields.contains("after"))) {
                    return Optional.of(NO_NODE + " with lines that are not keys");
                }
                begin = end + 1;
            }
        }
        return Optional.empty();
    }

    /** {@link BatchCodec} checks the rest while it reads it. */
    private static boolean beginsWithResults(byte[] body) {
        try (JsonParser json = Results.JSON.getFactory().createParser(body)) {
            return json.nextToken() == JsonToken.START_OBJECT && "results".equals(json.nextFieldName());
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the names of the fields if the bytes are one whole JSON object, and else none. It holds no value. */
    private static Set<String> fields(byte[] bytes, int offset, int length) {
        try (JsonParser json = Results.JSON.getFactory().createParser(bytes, offset, length)) {
            Set<String> names = new HashSet<>();
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return Set.of();
            }
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                names.add(name);
                json.nextToken();
                json.skipChildren();
            }
            return json.nextToken() == null ? names : Set.of();
        } catch (IOException e) {
            return Set.of();
        }
    }

    private static Optional<String> unless(boolean isOfANode) {
        return isOfANode ? Optional.empty() : Optional.of(NO_NODE);
    }
}
