package dev.stator.e2e.model;

import static java.util.Comparator.naturalOrder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The model of one key: the versions that nothing has replaced, the oldest first. A context is a set of versions.
 *
 * @param writes how many writes the key has had; the versions of a write have its number
 */
record Key(List<Version> versions, int writes) {
    static final Key ABSENT = new Key(List.of(), 0);

    sealed interface Version {
        int write();

        Instant expires();

        Version until(Instant expires);

        /** Returns what a context names, which is the same after a renewal. */
        default Version identity() {
            return until(Value.NEVER);
        }
    }

    private record Put(int write, Value.Plain value) implements Version {
        @Override
        public Instant expires() {
            return value.expires();
        }

        @Override
        public Version until(Instant expires) {
            return new Put(write, new Value.Plain(value.type(), value.text(), expires));
        }
    }

    private record Field(int write, String name, JsonNode value, Instant expires) implements Version {
        @Override
        public Version until(Instant time) {
            return new Field(write, name, value, time);
        }
    }

    /** Stands for a patch or a whole object itself, so that an object without fields is {@code {}}. */
    private record Braces(int write, Instant expires) implements Version {
        @Override
        public Version until(Instant time) {
            return new Braces(write, time);
        }
    }

    /** Returns what a get shows: each plain value, and all fields as one object. */
    List<Value> values() {
        return Value.sorted(Stream.<Value>concat(all(Put.class).map(Put::value), object().stream())
                .toList());
    }

    Optional<Value.Fields> object() {
        ObjectNode object = Json.object();
        Map<String, Instant> fieldExpires = new HashMap<>();
        byName().forEach((name, concurrent) -> {
            for (Field field : shownOf(concurrent)) {
                object.set(name, Json.union(object.path(name), field.value()));
                fieldExpires.merge(name, field.expires(), BinaryOperator.maxBy(naturalOrder()));
            }
        });
        return versions.stream()
                .filter(version -> !(version instanceof Put))
                .map(Version::expires)
                .max(naturalOrder())
                .map(expires -> new Value.Fields(object, fieldExpires, expires));
    }

    /** Returns the fields of the object, which are none if the key has no object. */
    JsonNode fields() {
        return object().map(Value.Fields::object).orElseGet(Json::object);
    }

    boolean exists() {
        return !versions.isEmpty();
    }

    boolean hasPlainValue() {
        return all(Put.class).findAny().isPresent();
    }

    /** Returns what the context of a get covers. */
    Set<Version> everything() {
        return versions.stream().map(Version::identity).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns what the context of the last write covers. */
    Set<Version> lastWritten() {
        return without(version -> version.write() != writes).everything();
    }

    boolean hasFieldsOfEarlierWrites() {
        return all(Field.class).anyMatch(field -> field.write() != writes);
    }

    /** Returns whether a put or a whole object with this context would be one sibling too many. */
    boolean isTooCrowdedFor(Set<Version> context) {
        int left = without(context).siblings();
        return left >= Limits.SIBLINGS && left == siblings();
    }

    Key at(Instant now) {
        return without(version -> !version.expires().isAfter(now));
    }

    Key delete(Set<Version> context) {
        return without(context).with(List.of());
    }

    /** Writes a plain value or a whole object. */
    Key put(Value value, Set<Version> context) {
        List<Version> written = new ArrayList<>();
        if (value instanceof Value.Fields whole) {
            whole.object().forEachEntry((name, field) -> {
                written.add(new Field(writes + 1, name, field, whole.expiryOf(name)));
            });
            written.add(new Braces(writes + 1, lastOf(written.stream().map(Version::expires), whole.expires())));
        } else {
            written.add(new Put(writes + 1, (Value.Plain) value));
        }
        return without(context).with(written);
    }

    /** Replaces the fields that the patch names, and leaves all others as they are. */
    Key patch(JsonNode patch, Instant expires) {
        Key rest = without(version -> !(version instanceof Field field) || patch.has(field.name()));
        List<Version> written = new ArrayList<>();
        Json.patched(fields(), patch).forEachEntry((name, value) -> {
            if (patch.has(name)) {
                written.add(new Field(writes + 1, name, value, expires));
            }
        });
        boolean keepsExpiry = written.isEmpty()
                && (expires.equals(Value.NEVER)
                        || (patch.isEmpty() && exists())
                        || !rest.fields().isEmpty());
        written.add(new Braces(writes + 1, keepsExpiry ? expiryWith(rest.fields()) : expires));
        return rest.with(written);
    }

    /** Makes no version, shortens no TTL, and gives none to a version without one. */
    Key renew(Instant until) {
        return new Key(
                versions.stream()
                        .map(version -> version.expires().isBefore(until) ? version.until(until) : version)
                        .toList(),
                writes);
    }

    /** Returns when the first of the siblings expires. */
    Instant expires() {
        return values().stream().map(Value::expires).min(naturalOrder()).orElse(Value.NEVER);
    }

    /** Returns when the last of what the last write has set expires. */
    Instant lastWrittenExpires() {
        return without(version -> version.write() != writes).expires();
    }

    /** Returns when the last of these fields expires, or when the object does if they are none. */
    private Instant expiryWith(JsonNode fields) {
        return object().map(object ->
                        lastOf(fields.propertyStream().map(field -> object.expiryOf(field.getKey())), object.expires()))
                .orElse(Value.NEVER);
    }

    private static Instant lastOf(Stream<Instant> times, Instant otherwise) {
        return times.max(naturalOrder()).orElse(otherwise);
    }

    /** Of concurrent versions of a field the latest is shown. If it is an object, all objects are joined. */
    private static List<Field> shownOf(List<Field> concurrent) {
        Field latest = concurrent.getLast();
        return latest.value().isObject()
                ? concurrent.stream().filter(field -> field.value().isObject()).toList()
                : List.of(latest);
    }

    /** An object counts with its concurrent writes, or with the versions of one field if they are more. */
    private int siblings() {
        long ofOneField = byName().values().stream().mapToInt(List::size).max().orElse(0);
        return (int) (all(Put.class).count() + Math.max(all(Braces.class).count(), ofOneField));
    }

    private Map<String, List<Field>> byName() {
        return all(Field.class).collect(Collectors.groupingBy(Field::name));
    }

    private Key without(Set<Version> context) {
        return without(version -> context.contains(version.identity()));
    }

    private Key without(Predicate<Version> isGone) {
        return new Key(versions.stream().filter(isGone.negate()).toList(), writes);
    }

    private Key with(List<Version> written) {
        return new Key(Stream.concat(versions.stream(), written.stream()).toList(), writes + 1);
    }

    private <T extends Version> Stream<T> all(Class<T> kind) {
        return versions.stream().filter(kind::isInstance).map(kind::cast);
    }
}
