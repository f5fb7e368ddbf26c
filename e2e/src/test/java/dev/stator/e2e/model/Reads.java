package dev.stator.e2e.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The steps that read keys, and the comparisons with the model that follow other steps. */
final class Reads {
    private Reads() {}

    /** A get by itself, and then a get with its ETag. */
    record Get(String suffix) implements Step {
        @Override
        public void run(Story story) {
            String key = story.key(suffix);
            List<Value> values = story.model(key).values();
            Answer answer = story.store.send(Request.of("get", key));
            story.note("get " + key + " -> " + answer.status());
            story.expect("The status", answer.status(), statusOf(values));
            if (answer.status() == 300) {
                story.expect("The list of siblings", valuesOf(answer.json().path("siblings"), story), values);
            } else if (answer.status() == 200) {
                Value value = values.get(0);
                String text = value instanceof Value.Fields ? Json.text(answer.json()) : answer.body();
                story.expect("The value", answer.type() + " " + text, value.type() + " " + value.text());
                Answer again = story.store.send(Request.of("get", key).with("ifNoneMatch", answer.etag()));
                story.expect("The status of a get with the ETag", again.status(), 304);
            }
            keep(story, key, answer);
        }
    }

    record ListKeys(String prefix, int keysPerPage) implements Step {
        @Override
        public void run(Story story) {
            String start = story.key(prefix);
            story.note("list the keys that begin with '" + start + "', " + keysPerPage + " on a page");
            String query = "&values=true&limit=" + keysPerPage + "&prefix=" + Request.encoded(start);
            compareLines(story, story.store.list(query), start);
        }
    }

    record ListAll() implements Step {
        @Override
        public void run(Story story) {
            story.note("list all keys with their sums");
            compareAll(story);
        }
    }

    record AwaitExpiry() implements Step {
        @Override
        public void run(Story story) {
            compareAll(story);
        }

        @Override
        public boolean awaitsExpiry() {
            return true;
        }
    }

    /** Gets a key in a batch, whose result shows all that the model knows, and keeps the answer. */
    static Story.Kept compareKey(Story story, String key) {
        Answer batch = story.store.sendBatch(List.of(Request.of("get", key)));
        return compareResult(story, key, ModelStore.resultsOf(batch).get(0));
    }

    static Story.Kept compareResult(Story story, String key, Answer result) {
        List<Value> values = story.model(key).values();
        story.expect("The key " + key, valuesOf(result.json().path("versions"), story), values);
        story.expect("The status of a get of " + key, result.status(), statusOf(values));
        return keep(story, key, result);
    }

    /** Compares all keys of the store with the model, and returns them. */
    static Snapshot compareAll(Story story) {
        List<JsonNode> lines = story.store.list("&values=true&sums=true&prefix=" + Request.encoded(story.key("")));
        Snapshot snapshot = compareLines(story, lines, "");
        for (JsonNode line : lines) { // the sum changes when the versions or their expiries do
            String key = line.path("key").asText();
            List<Value> values = snapshot.entry(key).values();
            List<Value> earlier = story.valuesBySum.computeIfAbsent(key + line.required("sum"), _ -> values);
            story.expect("The key " + key + ", whose sum is that of an earlier list", values, earlier);
        }
        return snapshot;
    }

    /** Compares the lines of a list or an export with the keys of the model that have this prefix. */
    static Snapshot compareLines(Story story, List<JsonNode> lines, String prefix) {
        story.expect(
                "The list of keys",
                lines.stream().map(line -> line.path("key").asText()).sorted().toList(),
                List.copyOf(story.existingKeys(prefix)));
        Map<String, Snapshot.Entry> entries = new TreeMap<>();
        for (JsonNode line : lines) {
            String key = line.path("key").asText();
            List<Value> values = story.model(key).values();
            story.expect("The listed key " + key, valuesOf(line.path("versions"), story), values);
            story.expect(
                    "The number of siblings of " + key, line.path("siblings").asInt(), values.size());
            entries.put(
                    key,
                    new Snapshot.Entry(
                            values, Instant.parse(line.path("lastModified").asText())));
        }
        return new Snapshot(entries);
    }

    private static Story.Kept keep(Story story, String key, Answer answer) {
        Key model = story.model(key);
        Story.Kept kept =
                new Story.Kept("the get after step " + story.steps(), true, answer, model.everything(), model, true);
        story.keep(key, kept);
        return kept;
    }

    private static int statusOf(List<Value> values) {
        return switch (values.size()) {
            case 0 -> 404;
            case 1 -> 200;
            default -> 300;
        };
    }

    private static List<Value> valuesOf(JsonNode versions, Story story) {
        return Value.sorted(
                versions.valueStream().map(version -> valueOf(version, story)).toList());
    }

    private static Value valueOf(JsonNode version, Story story) {
        String text =
                new String(Base64.getDecoder().decode(version.path("value").asText()), StandardCharsets.UTF_8);
        Instant expires = version.has("expires") ? timeOf(version.path("expires"), story) : Value.NEVER;
        if (!version.path("fields").asBoolean()) {
            return new Value.Plain(version.path("contentType").asText(), text, expires);
        }
        JsonNode object = Json.parse(text);
        List<String> names = object.propertyStream().map(Map.Entry::getKey).toList();
        story.expect("The order of the fields", names, names.stream().sorted().toList());
        Map<String, Instant> fieldExpires = new HashMap<>();
        version.path("fieldExpires").forEachEntry((name, time) -> fieldExpires.put(name, timeOf(time, story)));
        return new Value.Fields(object, fieldExpires, expires);
    }

    private static Instant timeOf(JsonNode time, Story story) {
        return story.calendar.recognise(Instant.parse(time.asText()));
    }
}
