package dev.stator.node.http.batch;

import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.JsonText;
import dev.stator.node.version.Version;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.List;

/** Writes the answer to a single request as a result of a batch (docs/API.md). */
final class BatchResult {
    private BatchResult() {}

    /** The result of a get, which shows {@code versions} if the answer has a value. */
    static JsonText ofRead(Answer answer, List<Version> versions) {
        JsonText json = begin(answer);
        if (answer.status() == 200 || answer.status() == 300) {
            json.versions(versions, true);
        }
        return json.raw('}');
    }

    /** The result of a write, or of an operation that was not run. */
    @SuppressWarnings("JavaUtilDate") // Netty's parser returns one
    static JsonText of(Answer answer) {
        JsonText json = begin(answer);
        answer.header(Headers.EXPIRES)
                .map(date -> DateFormatter.parseHttpDate(date).toInstant().toString())
                .ifPresent(time -> field(json, "expires", time));
        return json.raw('}');
    }

    private static JsonText begin(Answer answer) {
        JsonText json = new JsonText().raw("{\"status\":").raw(answer.status());
        answer.header(Headers.CONTEXT).ifPresent(context -> field(json, "context", context));
        answer.header(HttpHeaderNames.ETAG).ifPresent(tag -> field(json, "etag", tag));
        answer.header(Headers.SIBLINGS)
                .ifPresent(count -> json.raw(",\"siblings\":").raw(count));
        answer.header(Headers.WRITE).ifPresent(copies -> field(json, "write", copies));
        answer.problem().ifPresent(problem -> {
            field(json, "type", problem.typeUri());
            field(json, "title", problem.title());
            field(json, "detail", BatchField.translated(problem.detail()));
            problem.fields().forEach((name, value) -> field(json, name, value));
        });
        return json;
    }

    /** @param value a string, a number or a boolean */
    private static void field(JsonText json, String name, Object value) {
        json.raw(",\"").raw(name).raw("\":");
        if (value instanceof String text) {
            json.quoted(text);
        } else {
            json.raw(value);
        }
    }
}
