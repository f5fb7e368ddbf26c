package dev.stator.client;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Turns single requests into one batch, and its results into the answers that they would have got
 * (docs/reference/API.md). So the rest of the client treats both alike. Pure.
 */
final class BatchCodec {
    private static final Map<String, String> FIELDS = Map.ofEntries(
            Map.entry("content-type", "contentType"),
            Map.entry("stator-context", "context"),
            Map.entry("stator-write-id", "writeId"),
            Map.entry("stator-ttl", "ttl"),
            Map.entry("stator-expires", "expires"),
            Map.entry("stator-ttl-scope", "ttlScope"),
            Map.entry("if-match", "ifMatch"),
            Map.entry("if-none-match", "ifNoneMatch"));

    private static final Set<String> OF_VALUES = Set.of("content-type", "stator-ttl", "stator-expires");

    private static final Map<String, String> HEADERS =
            Map.of("context", "stator-context", "etag", "etag", "siblings", "stator-siblings", "write", "stator-write");

    private static final byte[] SIBLINGS_START = "{\"siblings\":".getBytes(StandardCharsets.UTF_8);

    private BatchCodec() {}

    /** Returns about how many bytes a request takes in a batch. */
    static int bytesOf(Query query) {
        long bytes = (query.key().orElseThrow().bytes().length + (long) query.body().length) * 4 / 3 + 64;
        for (String text : query.headers()) {
            bytes += text.length();
        }
        return (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    static Query request(List<Query> queries) {
        ByteArrayOutputStream body = new ByteArrayOutputStream(
                queries.stream().mapToInt(BatchCodec::bytesOf).sum());
        try (JsonGenerator json = Results.JSON.getFactory().createGenerator(body)) {
            json.writeStartObject();
            json.writeArrayFieldStart("operations");
            for (Query query : queries) {
                write(query, json);
            }
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("an array takes all bytes", e);
        }
        List<String> headers = List.of("content-type", "application/json");
        return new Query(queries.get(0).key(), HttpMethod.POST, Query.BATCH_PATH, headers, body.toByteArray());
    }

    private static void write(Query query, JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeStringField(
                "op", query.isTouch() ? "touch" : query.method().name().toLowerCase(Locale.ROOT));
        writeBase64("keyBase64", query.key().orElseThrow().bytes(), json);
        if (query.hasValue()) {
            writeBase64("value", query.body(), json);
        }
        boolean isRetry = false;
        for (int i = 0; i < query.headers().size(); i += 2) {
            String header = query.headers().get(i);
            if (header.equals("stator-retry")) {
                isRetry = true;
            } else if (query.method() != HttpMethod.DELETE || !OF_VALUES.contains(header)) { // a delete ignores these
                json.writeStringField(
                        Objects.requireNonNull(FIELDS.get(header), header),
                        query.headers().get(i + 1));
            }
        }
        if (isRetry && query.method() == HttpMethod.DELETE) {
            json.writeBooleanField("retry", true);
        }
        json.writeEndObject();
    }

    /** Java's codec is several times faster than Jackson's. */
    private static void writeBase64(String field, byte[] bytes, JsonGenerator json) throws IOException {
        byte[] encoded = Base64.getEncoder().encode(bytes);
        json.writeFieldName(field);
        json.writeRawUTF8String(encoded, 0, encoded.length);
    }

    /** Returns an answer for each of {@code count} operations; empty if this is no answer to such a batch. */
    static Optional<List<Answer>> answers(Answer batch, int count) {
        try (JsonParser json = Results.JSON.getFactory().createParser(batch.body())) {
            List<Answer> answers = new ArrayList<>(count);
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                JsonStreamContext list = json.getParsingContext().getParent();
                if (token == JsonToken.START_OBJECT
                        && list.inArray()
                        && "results".equals(list.getParent().getCurrentName())) {
                    answers.add(answer(json, batch.body()));
                }
            }
            return answers.size() == count ? Optional.of(answers) : Optional.empty();
        } catch (IOException | DateTimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Reads one result. A tree holds values as text, so siblings, which may be very large, are copied as they are. */
    private static Answer answer(JsonParser json, byte[] batch) throws IOException {
        ObjectNode result = Results.JSON.createObjectNode();
        Optional<byte[]> siblings = Optional.empty();
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            if (json.nextToken() == JsonToken.START_ARRAY
                    && field.equals("versions")
                    && result.path("status").asInt() == 300) {
                int from = (int) json.currentLocation().getByteOffset() - 1;
                int length = (int) json.skipChildren().currentLocation().getByteOffset() - from;
                siblings = Optional.of(ByteBuffer.allocate(SIBLINGS_START.length + length + 1)
                        .put(SIBLINGS_START)
                        .put(batch, from, length)
                        .put((byte) '}')
                        .array());
            } else {
                result.set(field, json.readValueAsTree());
            }
        }
        return answer(result, siblings);
    }

    @SuppressWarnings("deprecation") // Netty 4.1 has no other way to leave out the validation
    private static Answer answer(JsonNode result, Optional<byte[]> siblings) throws IOException {
        int status = result.required("status").asInt();
        if (status < 400 && !result.hasNonNull("context")) {
            throw new IOException("a result has no context");
        }
        HttpHeaders headers = new DefaultHttpHeaders(false);
        HEADERS.forEach((field, header) -> {
            if (result.has(field)) {
                headers.set(header, result.get(field).asText());
            }
        });
        if (result.has("expires")) {
            headers.set("stator-expires", date(result.get("expires"), 0));
        }
        byte[] body = Query.NO_BODY;
        if (status == 200) {
            JsonNode version = result.required("versions").required(0);
            headers.set("content-type", version.required("contentType").asText());
            headers.set("last-modified", date(version.required("lastModified"), 0));
            if (version.has("expires")) {
                headers.set("stator-expires", date(version.get("expires"), 999)); // rounded up, as nodes do
            }
            byte[] value = Base64.getDecoder().decode(version.required("value").asText());
            return new Answer(status, headers, value).withKind(Results.kindOf(version));
        } else if (status == 300) {
            body = siblings.isPresent()
                    ? siblings.get()
                    : Results.JSON.writeValueAsBytes(Map.of("siblings", result.required("versions")));
        } else if (status >= 400 && (status != 404 || result.has("deleted"))) { // a 404 says nothing else
            headers.set("content-type", "application/problem+json");
            body = Results.JSON.writeValueAsBytes(result);
        }
        return new Answer(status, headers, body);
    }

    private static String date(JsonNode time, int addedMillis) {
        return DateFormatter.format(Date.from(Instant.parse(time.asText()).plusMillis(addedMillis)));
    }
}
