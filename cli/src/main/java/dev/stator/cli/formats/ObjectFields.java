package dev.stator.cli.formats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.stator.cli.text.PrintableText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Says that a value is a JSON object whose fields take patches, and when its fields expire. Pure.
 *
 * @param expires by the name of the field, sorted; other fields never expire
 */
public record ObjectFields(Map<String, Instant> expires) {
    /** The type of a patch that writes a whole object (docs/reference/API.md). */
    public static final String PATCH_TYPE = "application/vnd.stator.fields+json";

    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE) // numbers stay text
                    .maxNameLength(Integer.MAX_VALUE) // a store limits only the names of fields
                    .build())
            .build();

    public ObjectFields {
        expires = Collections.unmodifiableMap(new TreeMap<>(expires));
    }

    /**
     * @param end when the whole object expires, and so each field at the latest
     * @throws IllegalArgumentException if the value is not one JSON object
     */
    static ObjectFields of(byte[] object, Map<String, Instant> fieldExpires, Optional<Instant> end) {
        Map<String, Instant> expires = new TreeMap<>(fieldExpires);
        for (String name : valuesOf(object).keySet()) {
            end.ifPresent(last -> expires.merge(name, last, (own, any) -> own.isBefore(last) ? own : last));
        }
        return new ObjectFields(expires);
    }

    /** Returns when the object expires with its last field; empty if it has none, or one that never expires. */
    Optional<Instant> lastExpiry(byte[] object) {
        return expires.isEmpty()
                ? Optional.empty()
                : valuesOf(object).keySet().stream()
                        .map(this::end)
                        .max(Instant::compareTo)
                        .filter(last -> last.isBefore(Instant.MAX));
    }

    /** Returns the body of the patch that writes the object, with the object's bytes as they are. */
    public byte[] patch(byte[] object) {
        ByteArrayOutputStream body = new ByteArrayOutputStream(object.length + 64);
        body.writeBytes("{\"value\":".getBytes(StandardCharsets.UTF_8));
        body.writeBytes(object);
        if (!expires.isEmpty()) {
            Map<String, String> times = new LinkedHashMap<>();
            expires.forEach((name, end) -> times.put(name, "\"" + end + "\""));
            body.writeBytes(",\"fieldExpires\":".getBytes(StandardCharsets.UTF_8));
            body.writeBytes(objectOf(times));
        }
        body.write('}');
        return body.toByteArray();
    }

    /** Returns the object without the fields that have expired. */
    byte[] withoutExpired(byte[] object, Instant now) {
        Map<String, String> values = valuesOf(object);
        return values.keySet().removeIf(name -> isExpired(name, now)) ? objectOf(values) : object;
    }

    /** Returns whether a store may show the object so: in another order, compact, and without expired fields. */
    boolean isShownAs(byte[] object, byte[] shown, Instant now) {
        Map<String, String> values = valuesOf(object);
        try {
            Map<String, String> others = valuesOf(shown);
            values.keySet().removeIf(name -> isExpired(name, now) && !others.containsKey(name));
            return values.equals(others);
        } catch (IllegalArgumentException e) { // a plain value may be anything
            return false;
        }
    }

    /** Returns whether each field that both objects have expires at the same time in both, or in neither. */
    boolean expiresAs(ObjectFields other, byte[] object, byte[] otherObject) {
        return expires.equals(other.expires)
                || valuesOf(object).keySet().stream()
                        .filter(valuesOf(otherObject)::containsKey)
                        .allMatch(name -> Math.abs(end(name).getEpochSecond()
                                        - other.end(name).getEpochSecond())
                                <= 1);
    }

    /** Returns whether an object has a member, at any depth, that the other lacks. */
    static boolean hasMembersBeyond(byte[] object, byte[] other) {
        try {
            Map<String, String> others = valuesOf(other);
            return valuesOf(object).entrySet().stream().anyMatch(member -> {
                String kept = others.get(member.getKey());
                return kept == null
                        || (kept.startsWith("{")
                                && member.getValue().startsWith("{")
                                && hasMembersBeyond(
                                        member.getValue().getBytes(StandardCharsets.UTF_8),
                                        kept.getBytes(StandardCharsets.UTF_8)));
            });
        } catch (IllegalArgumentException e) { // a plain value may be anything
            return false;
        }
    }

    private Instant end(String name) {
        return expires.getOrDefault(name, Instant.MAX);
    }

    private boolean isExpired(String name, Instant now) {
        return !end(name).isAfter(now);
    }

    /** Returns the compact JSON of each field. */
    public static Map<String, String> valuesOf(byte[] object) {
        String rule = "with 'fields', the value must be one JSON object";
        try (JsonParser json = JSON.createParser(new String(object, StandardCharsets.UTF_8))) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException(rule);
            }
            Map<String, String> values = new LinkedHashMap<>();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                values.put(name, nextValue(json));
            }
            if (json.nextToken() != null) {
                throw new IllegalArgumentException(rule + ", but more follows it");
            }
            return values;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(rule + ": " + PrintableText.problem(e), e);
        } catch (IOException e) {
            throw new UncheckedIOException("a string and an array do not fail", e);
        }
    }

    private static String nextValue(JsonParser json) throws IOException {
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(value)) {
            do {
                if (json.nextToken().isNumeric()) {
                    out.writeNumber(json.getText()); // a double would round it
                } else {
                    out.copyCurrentEvent(json);
                }
            } while (!out.getOutputContext().inRoot());
        }
        return value.toString(StandardCharsets.UTF_8);
    }

    public static byte[] objectOf(Map<String, String> values) {
        ByteArrayOutputStream object = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(object)) {
            out.writeStartObject();
            for (Map.Entry<String, String> field : values.entrySet()) {
                out.writeFieldName(field.getKey());
                out.writeRawValue(field.getValue());
            }
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("an array takes all bytes", e);
        }
        return object.toByteArray();
    }
}
