package dev.stator.spring;

import static java.util.stream.Collectors.toMap;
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
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Predicate;

/** Objects whose fields expire and are renewed as docs/reference/API.md says, by a clock that the test sets. */
final class MemoryObjects implements SessionObjects {
    private static final int FIELDS_MAX = 1_000;

    private record Field(JsonNode value, Instant expires) {
        Field renewedUntil(Instant time) {
            return time.isAfter(expires) ? new Field(value, time) : this;
        }
    }

    /** The name of the object and the names of the fields of each patch. */
    record Patch(String name, List<String> names) {}

    final List<Patch> patches = new ArrayList<>();
    final List<Object> events = new ArrayList<>();
    Instant now = Instant.parse("2030-03-04T10:00:00Z");
    int reads;

    /** A test may make the pages of the index small. Their directories keep the limit of a real store. */
    int pageFieldsMax = FIELDS_MAX;

    Predicate<String> failsPatchOf = name -> false;

    /** Runs once, after the next patch has been sent and before it is applied. */
    Runnable duringNextPatch = () -> {};

    private final SplittableRandom ids = new SplittableRandom(1);
    private final Map<String, Map<String, Field>> objects = new HashMap<>();

    StatorSessionRepository.Settings settings(Duration idle) {
        AttributeCodec codec =
                new AttributeCodec(AttributeCodec.javaSerialization(getClass().getClassLoader()));
        return new StatorSessionRepository.Settings(
                idle, codec, () -> new UUID(ids.nextLong(), ids.nextLong()).toString(), events::add, () -> now);
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    /** Returns the names and the content of all objects that have fields. */
    Map<String, ObjectNode> all() {
        return objects.keySet().stream().filter(name -> !live(name).isEmpty()).collect(toMap(name -> name, this::read));
    }

    @Override
    public ObjectNode read(String name) {
        reads++;
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        live(name).forEach((field, value) -> object.set(field, value.value()));
        return object;
    }

    @Override
    public void patch(String name, ObjectNode fields, Duration ttl) {
        assertThat(patchWithoutRenewal(name, fields, ttl)).isTrue();
        live(name).replaceAll((field, value) -> value.renewedUntil(now.plus(ttl)));
    }

    @Override
    public boolean patchWithoutRenewal(String name, ObjectNode fields, Duration ttl) {
        assertThat(ttl).isBetween(Duration.ofSeconds(1), Duration.ofDays(3_650));
        patches.add(new Patch(
                name, fields.properties().stream().map(Map.Entry::getKey).toList()));
        Runnable during = duringNextPatch;
        duringNextPatch = () -> {};
        during.run();
        if (failsPatchOf.test(name)) {
            throw new SessionStoreException("the outcome is unknown");
        }
        Map<String, Field> object = new HashMap<>(live(name));
        fields.properties().forEach(field -> object.put(field.getKey(), new Field(field.getValue(), now.plus(ttl))));
        object.values().removeIf(field -> field.value().isNull());
        if (object.size() > (name.endsWith("+") ? FIELDS_MAX : pageFieldsMax)) {
            return false;
        }
        objects.put(name, object);
        return true;
    }

    @Override
    public ObjectNode delete(String name) {
        ObjectNode fields = read(name);
        objects.remove(name);
        return fields;
    }

    private Map<String, Field> live(String name) {
        Map<String, Field> object = objects.computeIfAbsent(name, _ -> new HashMap<>());
        object.values().removeIf(field -> !field.expires().isAfter(now));
        return object;
    }
}
