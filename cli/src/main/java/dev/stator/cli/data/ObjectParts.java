package dev.stator.cli.data;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.stator.cli.formats.ObjectFields;
import dev.stator.cli.formats.Version;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides an object that merges have made too large for one request (docs/start/LIMITS.md). A store joins concurrent
 * whole objects, also within a field, so parts that are written with one context give the object again. Pure.
 */
final class ObjectParts {
    private static final int FIELDS_MAX = 10_000;
    private static final int BYTES_MAX = (8 << 20) - 2048; // with room for the name of a field around a nested part

    /** What a key may hold during an import. A larger object stays whole, so the store refuses it before any change. */
    private static final int OBJECT_FIELDS_MAX = 100_000;

    private static final int OBJECT_BYTES_MAX = 36 << 20;

    /** A member also has its name and a time in {@code fieldExpires}. */
    private static final int MEMBER_OVERHEAD_BYTES = 48;

    private ObjectParts() {}

    /** Returns the parts of a version; only the version itself if it needs no division, or allows none. */
    static List<Version> of(Version version) {
        int bytes = version.value().length;
        if (version.fields().isEmpty() || bytes <= FIELDS_MAX || bytes > OBJECT_BYTES_MAX) {
            return List.of(version);
        }
        Map<String, String> fields = ObjectFields.valuesOf(version.value());
        List<Map<String, String>> parts = divided(fields);
        return parts.size() <= 1 || fields.size() >= OBJECT_FIELDS_MAX
                ? List.of(version)
                : parts.stream().map(part -> part(version, part)).toList();
    }

    /** Returns the part without fields. */
    static Version emptyPart(Version object) {
        return part(object, Map.of());
    }

    private static Version part(Version object, Map<String, String> members) {
        Map<String, Instant> expires =
                new HashMap<>(object.fields().orElseThrow().expires());
        expires.keySet().retainAll(members.keySet());
        return new Version(ObjectFields.objectOf(members), object.contentType(), object.modified(), object.expires())
                .with(new ObjectFields(expires));
    }

    /** A member that is too large by itself comes first, in parts of its own. */
    private static List<Map<String, String>> divided(Map<String, String> members) {
        List<Map<String, String>> parts = new ArrayList<>();
        List<Map<String, String>> packed = new ArrayList<>();
        long room = 0;
        for (Map.Entry<String, String> member : members.entrySet()) {
            byte[] value = member.getValue().getBytes(StandardCharsets.UTF_8);
            long bytes = value.length
                    + 2L * JsonStringEncoder.getInstance().quoteAsUTF8(member.getKey()).length
                    + MEMBER_OVERHEAD_BYTES;
            if (bytes > BYTES_MAX && value[0] == '{') {
                for (Map<String, String> inner : divided(ObjectFields.valuesOf(value))) {
                    String json = new String(ObjectFields.objectOf(inner), StandardCharsets.UTF_8);
                    parts.add(Map.of(member.getKey(), json));
                }
                continue;
            }
            if (bytes > room || packed.getLast().size() == FIELDS_MAX) {
                packed.add(new LinkedHashMap<>());
                room = BYTES_MAX;
            }
            packed.getLast().put(member.getKey(), member.getValue());
            room -= bytes;
        }
        parts.addAll(packed);
        return parts;
    }
}
