package dev.stator.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the reason of a failed request: {@code application/problem+json} (RFC 9457) of a node, or any text of a proxy.
 */
@ForReleasesWithout({Addition.KEYS_IN_QUERIES, Addition.PATCHES})
final class ProblemReader {
    private static final int REASON_CHARS_MAX = 300;
    private static final int PAGE_BYTES_MAX = 16 << 10;

    private static final Pattern TITLE = Pattern.compile("<title>([^<]+)</title>");
    private static final Pattern TOO_FEW_REPLICAS =
            Pattern.compile("/(too-few-stores|no-coordinator|condition-unchecked|quorum-not-met|write-unknown)$");

    private ProblemReader() {}

    /** Returns the reason in one line. */
    static String of(Answer answer) {
        if (answer.status() == 401) { // without the body, in which a gateway may repeat the token
            return "401 Unauthorized: the gateway received no credentials, or does not accept them";
        } else if (answer.status() == 403) {
            return "403 Forbidden: the gateway does not allow this request with these credentials";
        }
        if (saysNoPatches(answer)) {
            return "a node of an older release does not know PATCH; upgrade the store, and then try again";
        }
        JsonNode problem = answer.status() < 400 ? MissingNode.getInstance() : parse(answer);
        String detail = problem.path("detail").asText();
        String said = detail.isEmpty() ? problem.path("title").asText() : detail;
        String text = said.isEmpty() ? excerpt(answer) : said;
        if (!answer.isForeign()) {
            return said.isEmpty() ? "status " + answer.status() + (text.isEmpty() ? "" : ": " + text) : said;
        }
        String type = answer.header("content-type");
        String target = answer.header("location").replaceFirst("[?#].*", ""); // a query may hold a secret
        long wait = RetryAfter.seconds(answer);
        return answer.flaw() + " (status " + answer.status() + ", " + (type.isEmpty() ? "no content type" : cut(type))
                + (target.isEmpty() ? "" : ", a redirect to " + cut(target))
                + (wait == 0 ? "" : ", retry after " + wait + " s") + ")"
                + (text.isEmpty() ? "" : ": " + cut(text))
                + (answer.status() < 500 && answer.status() != 429 ? "; check the endpoint and its gateway" : "");
    }

    /** Returns whether a node refuses the method for a key, and PATCH is not among those that it allows. */
    private static boolean saysNoPatches(Answer answer) {
        String allowed = answer.header("allow");
        return answer.status() == 405 && !answer.isForeign() && allowed.contains("PUT") && !allowed.contains("PATCH");
    }

    /** Of an answer that is no error, only a title is shown: the rest may be data, or repeat the request's token. */
    private static String excerpt(Answer answer) {
        String start =
                new String(answer.body(), 0, Math.min(answer.body().length, PAGE_BYTES_MAX), StandardCharsets.UTF_8);
        Matcher page = TITLE.matcher(start);
        return cut(page.find() ? page.group(1) : answer.status() < 400 ? "" : start);
    }

    private static String cut(String text) {
        String line = text.replaceAll("[\\s\\p{Cc}]+", " ").strip();
        return line.length() > REASON_CHARS_MAX ? line.substring(0, REASON_CHARS_MAX) + "…" : line;
    }

    static boolean isOfANode(Answer answer) {
        return parse(answer).path("type").asText().startsWith("https://stator.dev/problems/");
    }

    /** Returns whether the node states that the write was not applied. Any other answer leaves that open. */
    static boolean saysNotApplied(Answer answer) {
        return parse(answer).path("outcome").asText().equals("not-applied");
    }

    /** Returns whether the node has just started, and can serve no request yet. */
    static boolean saysNotReady(Answer answer) {
        return parse(answer).path("type").asText().endsWith("/not-ready");
    }

    /** Returns whether the node has reached too few others, as one does that is cut off from its store. */
    static boolean saysTooFewReplicas(Answer answer) {
        return answer.status() >= 500
                && TOO_FEW_REPLICAS.matcher(parse(answer).path("type").asText()).find();
    }

    /** Returns whether a node of the first releases refuses a key in the query, which it does not know. */
    static boolean saysUnknownQuery(Answer answer) {
        JsonNode problem = answer.status() < 400 ? MissingNode.getInstance() : parse(answer);
        return problem.path("type").asText().endsWith("/unknown-path") || saysUnknownParameter(answer);
    }

    static boolean saysUnknownParameter(Answer answer) {
        JsonNode problem = answer.status() == 400 ? parse(answer) : MissingNode.getInstance();
        return problem.has("unknownParameter") || isUnknownParameterOfOlderNode(problem);
    }

    /** Nodes up to release c6b4fc2 say it only in words. */
    private static boolean isUnknownParameterOfOlderNode(JsonNode problem) {
        return problem.path("detail").asText().startsWith("unknown query parameter");
    }

    /** Returns whether a node refuses a header that it does not know. Those up to c6b4fc2 say it only in words. */
    static boolean saysUnknownHeader(Answer answer, String name) {
        return answer.status() == 400 && parse(answer).path("detail").asText().startsWith("unknown header '" + name);
    }

    /** Returns whether a node has not begun an operation of a batch. */
    static boolean saysNotRun(Answer answer) {
        return parse(answer).path("type").asText().endsWith("/not-run");
    }

    static boolean saysLate(Answer answer) {
        return parse(answer).path("type").asText().endsWith("/late");
    }

    static boolean saysDeleted(Answer answer) {
        return answer.body().length > 0 && parse(answer).path("deleted").asBoolean();
    }

    private static JsonNode parse(Answer answer) {
        if (!answer.header("content-type").contains("json")) {
            return MissingNode.getInstance();
        }
        try {
            return Results.JSON.readTree(new String(answer.body(), StandardCharsets.UTF_8));
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}
