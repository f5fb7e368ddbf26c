package dev.stator.cli.formats;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.cli.text.Warnings;
import dev.stator.ring.Key;
import dev.stator.ring.Utf8;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Turns the JSON objects of one file into keys (docs/operate/IMPORT.md, "JSON"). The fields of an object tell which
 * program has written it, and so which of them are in base64. Each field is heeded or named in a warning.
 */
final class JsonEntries {
    private static final String DYNAMO_DB = "it has items of DynamoDB, which do not say which attribute is the key;"
            + " if that is id, import the output of"
            + " jq -c '(.Item // .Items[]) | {key: .id[], value: tojson, contentType: \"application/json\"}'";

    private final Version defaults;
    private final InstantSource clock;
    private final Warnings warnings;
    private final ExportMarks marks = new ExportMarks();
    private long etcdKeys;
    private long etcdValues;

    /** @param modified when a value without a time was written */
    JsonEntries(Instant modified, InstantSource clock, Warnings warnings) {
        this.clock = clock;
        this.defaults = new Version(new byte[0], "", Optional.of(modified), Optional.empty());
        this.warnings = warnings;
    }

    /**
     * @param isInKvs whether the object is in the list of an answer of etcd
     * @throws IllegalArgumentException if the object is no key
     * @throws IOException if the whole file has to be converted first
     */
    Line entry(long number, JsonNode object, boolean isInKvs) throws IOException {
        if (!object.isObject()) {
            throw new IllegalArgumentException("it is not a JSON object");
        } else if (number == 1 && !object.has("value") && !object.has("versions") && isOfDynamoDb(object)) {
            throw new IOException(DYNAMO_DB);
        } else if (object.size() == 1 && object.has("after")) {
            throw new IllegalArgumentException("it is the cursor that ends a page of /v1/keys; more pages follow it");
        }
        JsonFields fields = new JsonFields(object);
        marks.count(fields);
        Line entry;
        if (fields.has("versions")) {
            entry = new Line.Entry(number, fields.key(), versions(fields));
        } else if (isInKvs || fields.has("mod_revision") || fields.has("create_revision")) {
            entry = single(number, Key.of(fields.bytes("key")), etcdValue(fields), fields);
        } else if (fields.has("Key") && (fields.has("Flags") || fields.has("ModifyIndex"))) {
            entry = single(number, Key.of(fields.text("Key")), consulApiValue(fields), fields);
        } else {
            boolean isOfConsul = object.path("flags").isNumber();
            entry = single(number, fields.key(), value(fields, isOfConsul), fields);
        }
        fields.rest().forEach(warnings::ignoredField);
        return entry;
    }

    /** Warns of what only the whole file shows. */
    void end() {
        marks.gap().ifPresent(warnings::add);
        if (etcdKeys > 0 && etcdValues == 0) {
            warnings.add("all values of etcd are empty, as in the output of --keys-only");
        }
    }

    private static boolean isOfDynamoDb(JsonNode object) {
        return object.path("Item").isObject() || object.path("Items").isArray();
    }

    private List<Version> versions(JsonFields entry) {
        JsonNode list = entry.take("versions")
                .filter(any -> any.isArray() && !any.isEmpty())
                .orElseThrow(() -> new IllegalArgumentException("'versions' must be a list that is not empty"));
        entry.skip("size", "siblings");
        Version shared = version(defaults.value(), entry, defaults);
        List<Version> versions = new ArrayList<>(list.size());
        for (JsonNode object : list) {
            JsonFields fields = new JsonFields(object);
            fields.skip("size", "version");
            versions.add(withFields(version(value(fields, true), fields, shared), fields));
            fields.rest().forEach(name -> warnings.ignoredField("versions[]." + name));
        }
        return versions;
    }

    private Line single(long number, Key key, byte[] value, JsonFields fields) {
        for (String name : List.of("flags", "Flags", "Session")) { // Consul writes them also where they are not set
            if (fields.takeNonZero(name)) {
                warnings.ignoredField(name);
            }
        }
        return new Line.Entry(number, key, List.of(withFields(version(value, fields, defaults), fields)));
    }

    /** @param isBase64 holds unless the object has the field {@code base64} */
    private static byte[] value(JsonFields fields, boolean isBase64) {
        if (!fields.has("value")) {
            throw new IllegalArgumentException("it has no 'value'");
        }
        return fields.flag("base64").orElse(isBase64)
                ? fields.bytes("value")
                : Utf8.bytes("the value", fields.text("value"));
    }

    private byte[] etcdValue(JsonFields fields) {
        fields.skip("create_revision", "mod_revision", "version");
        if (fields.takeNonZero("lease")) {
            warnings.add("the field 'lease' is ignored: it does not say when the lease ends, so its keys never expire");
        }
        etcdKeys++;
        if (!fields.has("value")) { // etcd leaves an empty value out
            return new byte[0];
        }
        etcdValues++;
        return fields.bytes("value");
    }

    private static byte[] consulApiValue(JsonFields fields) {
        fields.skip("CreateIndex", "ModifyIndex", "LockIndex");
        return fields.has("Value") ? fields.bytes("Value") : new byte[0];
    }

    private static Version withFields(Version version, JsonFields entry) {
        Map<String, Instant> fieldExpires = entry.times("fieldExpires");
        if (entry.flag("fields").orElse(false)) {
            return version.asFields(fieldExpires);
        } else if (!fieldExpires.isEmpty()) {
            throw new IllegalArgumentException("'fieldExpires' needs \"fields\":true");
        }
        return version;
    }

    /** @param others has what the fields do not say */
    private Version version(byte[] value, JsonFields fields, Version others) {
        return new Version(
                value,
                fields.has("contentType") ? fields.text("contentType") : others.contentType(),
                fields.time("lastModified").or(others::modified),
                fields.time("expires")
                        .or(() -> fields.seconds("expiration_ttl").map(clock.instant()::plusSeconds))
                        .or(() -> fields.seconds("expiration").map(Instant::ofEpochSecond))
                        .or(others::expires));
    }
}
