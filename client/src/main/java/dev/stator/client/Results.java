package dev.stator.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.handler.codec.DateFormatter;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Turns the answers of nodes, which docs/reference/API.md lists, into results. Pure. */
final class Results {
    static final ObjectMapper JSON = mapper();

    private Results() {}

    /** Reads values of 16 MiB, which have 22 million characters in base64. */
    private static ObjectMapper mapper() {
        try {
            return new ObjectMapper(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(Integer.MAX_VALUE) // the length of an answer is limited
                            .build())
                    .build());
        } catch (LinkageError e) { // Jackson before 2.15, which Spring Boot 3.0 sets, has no such limit
            return new ObjectMapper();
        }
    }

    static ReadResult ofRead(Verdict verdict) {
        return ofRead(verdict, kind -> {});
    }

    static DetailedRead ofDetailedRead(Verdict verdict) {
        List<DetailedRead.Kind> kinds = new ArrayList<>();
        ReadResult result = ofRead(verdict, kinds::add);
        return new DetailedRead(
                result,
                result instanceof ReadResult.Found ? taken(verdict).answer().kinds() : kinds);
    }

    static DetailedRead.Kind kindOf(JsonNode version) {
        Map<String, Instant> fieldExpires = new HashMap<>();
        JsonNode times = version.path("fieldExpires");
        times.fieldNames()
                .forEachRemaining(
                        name -> instant(times.path(name).asText()).ifPresent(end -> fieldExpires.put(name, end)));
        return new DetailedRead.Kind(version.path("fields").asBoolean(), fieldExpires);
    }

    /** @param kinds gets the kind of each sibling */
    private static ReadResult ofRead(Verdict verdict, Consumer<DetailedRead.Kind> kinds) {
        if (verdict instanceof Verdict.GiveUp end) {
            return new ReadResult.Failed(end.status(), end.reason());
        }
        Answer answer = taken(verdict).answer();
        Optional<Context> context = context(answer);
        if (context.isEmpty() || answer.isForeign()) {
            return new ReadResult.Failed(answer.status(), ProblemReader.of(answer));
        }
        return switch (answer.status()) {
            case 200 ->
                new ReadResult.Found(
                        answer.body(),
                        answer.header("content-type"),
                        answer.header("etag"),
                        date(answer, "last-modified"),
                        date(answer, "stator-expires"),
                        context.get());
            case 300 -> siblings(answer, context.get(), kinds);
            case 404 -> new ReadResult.NotFound(context.get(), ProblemReader.saysDeleted(answer));
            default -> new ReadResult.Failed(answer.status(), ProblemReader.of(answer));
        };
    }

    static WriteResult ofWrite(Verdict verdict) {
        if (verdict instanceof Verdict.GiveUp end) {
            return end.maybeApplied()
                    ? new WriteResult.Unknown(end.status(), end.reason())
                    : new WriteResult.NotApplied(end.status(), end.reason());
        }
        Verdict.Take take = taken(verdict);
        Answer answer = take.answer();
        int status = answer.status();
        if (status == 204 || status < 400 && answer.has("stator-write")) {
            String siblings = answer.header("stator-siblings");
            return new WriteResult.Written(
                    context(answer),
                    answer.header("etag"),
                    siblings.isEmpty() ? 0 : Integer.parseInt(siblings),
                    answer.header("stator-write"),
                    take.attempts());
        }
        // a gateway knows nothing of earlier attempts, and one of them may be among the versions that a 428 counts
        boolean mayDifferByAttempt =
                status == 401 || status == 403 || status == 428 || !ProblemReader.saysNotApplied(answer);
        boolean mayHideAResult = status < 400 || answer.isForeign() && !NodeAnswers.deniesWrite(answer);
        if (mayHideAResult || take.attempts() > 1 && mayDifferByAttempt) {
            return new WriteResult.Unknown(status, ProblemReader.of(answer));
        }
        return status == 412 && !answer.isForeign()
                ? new WriteResult.ConditionFalse(ProblemReader.of(answer))
                : new WriteResult.Refused(status, ProblemReader.of(answer));
    }

    @SuppressWarnings("JavaUtilDate") // Netty's parser returns one
    static TouchResult ofTouch(Verdict verdict) {
        if (verdict instanceof Verdict.GiveUp end) {
            return new TouchResult.Failed(end.status(), end.reason());
        }
        Answer answer = taken(verdict).answer();
        if (ofWrite(verdict) instanceof WriteResult.Written written) {
            Optional<Instant> expires = date(answer, "stator-expires")
                    .map(DateFormatter::parseHttpDate)
                    .map(Date::toInstant);
            return new TouchResult.Renewed(written.etag(), written.siblings(), expires);
        }
        return answer.status() == 404 && !answer.isForeign() && context(answer).isPresent()
                ? new TouchResult.NotFound()
                : new TouchResult.Failed(answer.status(), ProblemReader.of(answer));
    }

    static StatorClient.Fetched ofFetch(Verdict verdict) {
        if (verdict instanceof Verdict.GiveUp end) {
            return new StatorClient.Nothing(end.reason());
        }
        Answer answer = taken(verdict).answer();
        return answer.isForeign() && answer.status() != 401 && answer.status() != 403
                ? new StatorClient.Nothing(answer.reason())
                : new StatorClient.Page(answer);
    }

    private static Verdict.Take taken(Verdict verdict) {
        if (verdict instanceof Verdict.Take take) {
            return take;
        }
        throw new IllegalStateException("no end of a call: " + verdict);
    }

    private static Optional<String> date(Answer answer, String header) {
        return Optional.of(answer.header(header)).filter(date -> !date.isEmpty());
    }

    private static Optional<Context> context(Answer answer) {
        return Optional.of(answer.header("stator-context"))
                .filter(token -> !token.isEmpty())
                .map(Context::new);
    }

    private static ReadResult siblings(Answer answer, Context context, Consumer<DetailedRead.Kind> kinds) {
        try (JsonParser json = JSON.getFactory().createParser(answer.body())) {
            List<Sibling> versions = new ArrayList<>();
            json.nextToken();
            for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
                if (json.nextToken() != JsonToken.START_ARRAY || !field.equals("siblings")) {
                    json.skipChildren();
                    continue;
                }
                while (json.nextToken() == JsonToken.START_OBJECT) {
                    versions.add(sibling(json, kinds));
                }
            }
            return new ReadResult.Siblings(versions, answer.header("etag"), context);
        } catch (JsonProcessingException e) {
            return new ReadResult.Failed(300, "the versions cannot be read: " + e.getOriginalMessage());
        } catch (IOException e) {
            return new ReadResult.Failed(300, "the versions cannot be read: " + e.getMessage());
        }
    }

    /** Decodes the value from the stream: as text it would take several times its size. */
    private static Sibling sibling(JsonParser json, Consumer<DetailedRead.Kind> kinds) throws IOException {
        ObjectNode others = JSON.createObjectNode();
        byte[] value = null;
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            json.nextToken();
            if (field.equals("value")) {
                value = json.getBinaryValue();
            } else {
                others.set(field, json.readValueAsTree());
            }
        }
        if (value == null) {
            throw new IOException("a version has no value");
        }
        kinds.accept(kindOf(others));
        return new Sibling(
                others.path("version").asText(""),
                others.path("contentType").asText(""),
                instant(others.path("lastModified").asText("")),
                instant(others.path("expires").asText("")),
                value);
    }

    private static Optional<Instant> instant(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
