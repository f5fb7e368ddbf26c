package dev.stator.cli.formats;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.cli.text.PrintableText;
import dev.stator.ring.Key;
import dev.stator.ring.text.Times;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The fields of a JSON object. Reading a field takes it out, so the {@link #rest} is what the reader has ignored. A
 * field of the wrong form causes an {@link IllegalArgumentException} that names it.
 */
public final class JsonFields {
    /** The year 5138. A present time in milliseconds is more. */
    private static final long SECONDS_MAX = 100_000_000_000L;

    private final Map<String, JsonNode> fields = new LinkedHashMap<>();

    public JsonFields(JsonNode object) {
        object.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
        fields.values().removeIf(JsonNode::isNull);
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }

    Set<String> rest() {
        return fields.keySet();
    }

    /** Takes out fields that only describe others, or that have a meaning only in the store that wrote them. */
    void skip(String... names) {
        List.of(names).forEach(fields::remove);
    }

    /** Takes an optional field. An empty string counts as absent, as null does. */
    Optional<JsonNode> take(String name) {
        return Optional.ofNullable(fields.remove(name)).filter(value -> !"".equals(value.textValue()));
    }

    /** Takes a field in which 0 stands for none, and returns whether it has something else. */
    boolean takeNonZero(String name) {
        return take(name).filter(value -> !value.asText().equals("0")).isPresent();
    }

    public Key key() {
        if (has("key") == has("keyBase64")) {
            throw new IllegalArgumentException("it needs one of 'key' and 'keyBase64'");
        }
        return has("key") ? Key.of(text("key")) : Key.of(bytes("keyBase64"));
    }

    String text(String name) {
        JsonNode value = fields.remove(name);
        if (value == null || !value.isTextual()) {
            throw new IllegalArgumentException(
                    "'" + name + "' must be a string" + (value == null ? "" : "; in jq, 'tojson' makes one"));
        }
        return value.textValue();
    }

    /** Takes base64, also with the line breaks of the program {@code base64}. */
    byte[] bytes(String name) {
        String text = text(name);
        try {
            return Base64.getDecoder().decode(text.replace("\n", "").replace("\r", ""));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + name + "' is not in base64: " + PrintableText.quoted(text), e);
        }
    }

    Optional<Boolean> flag(String name) {
        return take(name).map(value -> {
            if (!value.asText().matches("(?i)true|false")) {
                throw wrong(name, "true or false", value);
            }
            return Boolean.parseBoolean(value.asText());
        });
    }

    Optional<Long> seconds(String name) {
        return take(name).map(value -> {
            if (value.asDouble() > SECONDS_MAX) {
                throw wrong(name, "in seconds rather than milliseconds", value);
            } else if (value.asLong() < 1 || value.isBoolean()) {
                throw wrong(name, "a positive number of seconds", value);
            }
            return value.asLong();
        });
    }

    Optional<Instant> time(String name) {
        return take(name).map(value -> time(name, value));
    }

    /** Takes an object of times. */
    Map<String, Instant> times(String name) {
        Map<String, Instant> times = new LinkedHashMap<>();
        take(name).ifPresent(object -> {
            if (!object.isObject()) {
                throw wrong(name, "an object with a time for each name", object);
            }
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                times.put(field.getKey(), time(name + "." + field.getKey(), field.getValue()));
            }
        });
        return times;
    }

    private static Instant time(String name, JsonNode value) {
        return Times.parse(value.asText())
                .orElseThrow(() -> wrong(name, "a time with its zone, like 2026-01-01T00:00:00Z", value));
    }

    private static IllegalArgumentException wrong(String name, String wanted, JsonNode value) {
        String given = value.isTextual() ? value.textValue() : value.toString();
        return new IllegalArgumentException(
                "'" + name + "' must be " + wanted + ", not " + PrintableText.quoted(given));
    }
}
