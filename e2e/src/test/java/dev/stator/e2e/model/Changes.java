package dev.stator.e2e.model;

import static net.jqwik.api.Arbitraries.frequency;
import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Arbitraries.just;
import static net.jqwik.api.Arbitraries.maps;
import static net.jqwik.api.Combinators.combine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.e2e.model.Calendar.Lifetime;
import dev.stator.e2e.model.Write.Choice;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates what writes change: values, patches and whole objects, with sizes up to and past each limit. */
final class Changes {
    private static final Arbitrary<String> NAMES = Arbitraries.of("tea", "jam", "egg", "café");

    /** Two of these are too large for one object. */
    private static final String LARGE = '"' + "x".repeat(Limits.VALUE_BYTES * 3 / 5) + '"';

    private static final Arbitrary<JsonNode> VALUES = frequency(
                    Tuple.of(6, "1"),
                    Tuple.of(2, "2.50"),
                    Tuple.of(1, "[null,{\"a\":null},\"🍵\"]"),
                    Tuple.of(1, "{}"),
                    Tuple.of(2, "{\"a\":1}"),
                    Tuple.of(2, "{\"a\":2,\"b\":{\"c\":1}}"),
                    Tuple.of(2, "{\"b\":{\"d\":1}}"),
                    Tuple.of(1, LARGE))
            .map(Json::parse);
    private static final Arbitrary<JsonNode> REMOVALS = Arbitraries.of(
                    "null", "null", "{\"a\":null}", "{\"b\":{\"c\":null}}")
            .map(Json::parse);

    private static final Arbitrary<Lifetime> FIELD_LIFETIMES =
            frequency(Tuple.of(6, Lifetime.FOREVER), Tuple.of(1, Lifetime.DAY), Tuple.of(1, Lifetime.MOMENT));

    /** The ways to write an object. */
    private static final Arbitrary<Function<JsonNode, Change>> WAYS = Arbitraries.of(
            object -> new Change.Patch(object, false),
            object -> new Change.WholeObject(object, Map.of()),
            object -> new Change.Put("application/json", Json.text(object)));

    /** How far a size is beyond its limit. */
    private static final Arbitrary<Integer> EXCESS = Arbitraries.of(0, 1);

    static final Arbitrary<Choice> PUTS =
            Arbitraries.of("milk", "tea", "").map(text -> always(new Change.Put("text/plain", text)));
    static final Arbitrary<Choice> DELETES = just(always(new Change.Delete()));
    static final Arbitrary<Choice> TOUCHES = just(always(new Change.Touch()));
    static final Arbitrary<Choice> PATCHES = patches(false);
    static final Arbitrary<Choice> RENEWING_PATCHES = patches(true);

    /** What their TTL applies to depends on the object. */
    static final Arbitrary<Choice> PATCHES_THAT_SET_NOTHING = combine(
                    maps(NAMES, just(Json.parse("null"))).ofMaxSize(3), Arbitraries.of(false, true))
            .as((removals, hasObjectScope) -> always(new Change.Patch(Json.object(removals), hasObjectScope)));

    static final Arbitrary<Choice> WHOLE_OBJECTS =
            combine(objectsOf(VALUES), FIELD_LIFETIMES).as(Changes::wholeObject);

    /** These write the JSON that the key has, so they change at most its kind and its expiry. */
    static final Arbitrary<Choice> REWRITES = WAYS.map(way -> (key, calendar) -> way.apply(key.fields()));

    static final Arbitrary<Choice> AT_LIMITS =
            combine(WAYS, Arbitraries.of(Limit.class), EXCESS).as(Changes::atLimit);

    private enum Limit {
        VALUE_BYTES,
        NAME_BYTES,
        NESTING,
        FIELDS
    }

    private Changes() {}

    private static Arbitrary<Choice> patches(boolean hasObjectScope) {
        return objectsOf(frequencyOf(Tuple.of(3, VALUES), Tuple.of(1, REMOVALS)))
                .map(patch -> always(new Change.Patch(patch, hasObjectScope)));
    }

    private static Arbitrary<JsonNode> objectsOf(Arbitrary<JsonNode> values) {
        return frequencyOf(
                        Tuple.of(1, just(Map.<String, JsonNode>of())),
                        Tuple.of(15, maps(NAMES, values).ofMinSize(1).ofMaxSize(3)))
                .map(Json::object);
    }

    private static Choice always(Change change) {
        return (key, calendar) -> change;
    }

    /** Gives the first field a lifetime of its own. */
    private static Choice wholeObject(JsonNode object, Lifetime lifetime) {
        return (key, calendar) -> {
            Map<String, Instant> fieldExpires = object.propertyStream()
                    .map(Map.Entry::getKey)
                    .sorted()
                    .limit(lifetime == Lifetime.FOREVER ? 0 : 1)
                    .collect(Collectors.toMap(name -> name, name -> calendar.endOf(lifetime)));
            return new Change.WholeObject(object, fieldExpires);
        };
    }

    private static Choice atLimit(Function<JsonNode, Change> way, Limit limit, int excess) {
        return (key, calendar) -> way.apply(
                switch (limit) {
                    case VALUE_BYTES -> padded(key.fields(), Limits.VALUE_BYTES + excess);
                    case NAME_BYTES -> Json.object().put("é" + "x".repeat(Limits.NAME_BYTES - 2 + excess), 1);
                    case NESTING -> nested(Limits.NESTING + excess);
                    case FIELDS -> withFields(Limits.FIELDS + excess);
                });
    }

    private static JsonNode padded(JsonNode object, int bytes) {
        ObjectNode padded = object.<ObjectNode>deepCopy().put("pad", "");
        return padded.put("pad", "x".repeat(Math.max(0, bytes - Json.bytes(Json.text(padded)))));
    }

    private static JsonNode nested(int levels) {
        return levels == 1 ? Json.object() : Json.object(Map.of("a", nested(levels - 1)));
    }

    private static JsonNode withFields(int count) {
        ObjectNode object = Json.object();
        IntStream.range(0, count).forEach(i -> object.put("f" + i, 1));
        return object;
    }
}
