package dev.stator.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Objects whose fields expire and are renewed as docs/API.md says, by a clock that the test sets. */
final class MemoryObjects implements SessionObjects {
    private record Field(JsonNode value, Instant expires) {
        Field renewedUntil(Instant time) {
            return time.isAfter(expires) ? new Field(value, time) : this;
        }
    }

    /** The ID and the names of the fields of each patch. */
    record Patch(String id, List<String> names) {}

    final List<Patch> patches = new ArrayList<>();
    Instant now = Instant.parse("2030-03-04T10:00:00Z");
    boolean refusesPatches;

    private final Map<String, Map<String, Field>> objects = new HashMap<>();

    @Override
    public ObjectNode read(String id) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        live(id).forEach((name, field) -> object.set(name, field.value()));
        return object;
    }

    @Override
    public void patch(String id, ObjectNode fields, Duration ttl) {
        assertThat(ttl).isBetween(Duration.ofSeconds(1), Duration.ofDays(3_650));
        patches.add(new Patch(
                id, fields.properties().stream().map(Map.Entry::getKey).toList()));
        if (refusesPatches) {
            throw new SessionStoreException("the outcome is unknown");
        }
        Map<String, Field> object = live(id);
        object.replaceAll((name, field) -> field.renewedUntil(now.plus(ttl)));
        fields.properties().forEach(field -> object.put(field.getKey(), new Field(field.getValue(), now.plus(ttl))));
        object.values().removeIf(field -> field.value().isNull());
    }

    @Override
    public void delete(String id) {
        objects.remove(id);
    }

    private Map<String, Field> live(String id) {
        Map<String, Field> object = objects.computeIfAbsent(id, absent -> new HashMap<>());
        object.values().removeIf(field -> !field.expires().isAfter(now));
        return object;
    }
}
