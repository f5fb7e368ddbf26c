package dev.stator.node.version;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The JSON object that the live fields of a key show together (PROTOCOL rule 38). It follows from the state alone, so
 * every node shows the same:
 *
 * <ol>
 *   <li>A version that a REMOVED tombstone names is not shown. It is from another attempt of a patch.
 *   <li>Of the other versions of a field, those that no REPLACED tombstone names come first, and then the latest.
 *   <li>The first version is shown. If it is a JSON object, it is joined with all others that are objects, since each
 *       may have members that the coordinators of the others did not know.
 *   <li>The object exists while it has a field, or a version of a patch that no tombstone names.
 * </ol>
 */
public final class FieldObject {
    private static final VersionType JSON = VersionType.ofValue("application/json");
    private static final Comparator<Version> BY_TIME = Comparator.comparingLong(
                    (Version version) -> version.sibling().time())
            .thenComparing(Version::dot);

    /** What one patch has set in one field, under whichever dots. */
    record FieldWrite(WriteIdentity patch, String name) {
        static FieldWrite of(Sibling sibling) {
            return new FieldWrite(sibling.identity(), sibling.fieldName());
        }
    }

    /** The concurrent versions of each field, in the order above. */
    private final SortedMap<String, List<Version>> fields = new TreeMap<>();

    private @Nullable Version newest;
    private int bytesAtMost = 2; // of the JSON, so that a large object is not copied while it grows
    private long expires;
    private long modified; // also by a patch that has expired, and may have removed a field for good

    public FieldObject(KeyState state) {
        Set<WriteIdentity> outdatedPatches = new HashSet<>();
        Map<FieldWrite, FieldRole> outdated = new HashMap<>();
        for (Version version : state.live()) {
            Sibling sibling = version.sibling();
            if (!sibling.isValue() || sibling.role() != FieldRole.NONE) {
                modified = Math.max(modified, sibling.time());
            }
            if (sibling.role().isTombstone()) {
                outdatedPatches.add(sibling.identity());
                outdated.merge(FieldWrite.of(sibling), sibling.role(), (a, b) -> a == b ? a : FieldRole.REMOVED);
            }
        }
        Comparator<Version> order = Comparator.comparing(
                        (Version version) -> !outdated.containsKey(FieldWrite.of(version.sibling())))
                .thenComparing(BY_TIME)
                .reversed();
        for (Version version : state.live()) {
            Sibling sibling = version.sibling();
            if (sibling.role().isPatch() && !outdatedPatches.contains(sibling.identity())) {
                include(version);
            } else if (sibling.role() == FieldRole.FIELD) {
                FieldWrite write = FieldWrite.of(sibling);
                if (outdated.get(write) != FieldRole.REMOVED) {
                    fields.computeIfAbsent(write.name(), _ -> new ArrayList<>(1))
                            .add(version);
                    bytesAtMost += 3 * write.name().length() + 4 + (sibling.hasBytes() ? sibling.size() : 0);
                    include(version);
                }
            }
        }
        fields.values().forEach(versions -> versions.sort(order));
    }

    private void include(Version version) {
        newest = newest == null || BY_TIME.compare(version, newest) > 0 ? version : newest;
        expires = Math.max(expires, version.sibling().expires());
    }

    boolean exists() {
        return newest != null;
    }

    int fieldCount() {
        return fields.size();
    }

    /** The JSON of a field, if the object has it. The state must have its bytes. */
    @Nullable
    String valueOf(String name) {
        List<Version> versions = fields.get(name);
        return versions == null ? null : joined(shown(versions));
    }

    /** Does the value of a field come from this write, also in part? */
    boolean shows(FieldWrite write) {
        List<Version> versions = fields.get(write.name());
        return versions != null
                && shown(versions).stream()
                        .anyMatch(sibling -> sibling.identity().equals(write.patch()));
    }

    /** Those of a field's versions that make up its value. Without their bytes, it is the first one. */
    private static List<Sibling> shown(List<Version> versions) {
        Sibling first = versions.get(0).sibling();
        return versions.size() == 1 || !isObject(first)
                ? List.of(first)
                : versions.stream()
                        .map(Version::sibling)
                        .filter(FieldObject::isObject)
                        .toList();
    }

    private static boolean isObject(Sibling field) {
        if (!field.hasBytes()) {
            return false;
        }
        ByteBuffer json = field.content();
        return json.hasRemaining() && json.get() == '{';
    }

    private static String joined(List<Sibling> shown) {
        return CompactJson.union(shown.stream().map(Sibling::text).toList());
    }

    private static long lastExpiry(List<Version> versions) {
        long last = 0;
        for (Sibling sibling : shown(versions)) {
            last = Math.max(last, sibling.expires());
        }
        return last;
    }

    /** When the object expires now. */
    long expires() {
        return expires;
    }

    /** When the last of the other fields expires; empty if there is none. */
    OptionalLong expiresWithout(Set<String> names) {
        return fields.entrySet().stream()
                .filter(field -> !names.contains(field.getKey()))
                .mapToLong(field -> lastExpiry(field.getValue()))
                .max();
    }

    /** The expiries of those fields that have one, by name. A joined value lasts as long as one of its parts. */
    public SortedMap<String, Long> fieldExpiries() {
        SortedMap<String, Long> expiries = new TreeMap<>();
        fields.forEach((name, versions) -> {
            long last = lastExpiry(versions);
            if (last != Sibling.NEVER) {
                expiries.put(name, last);
            }
        });
        return expiries;
    }

    /**
     * The object as one value, under the dot of its newest part. It is never stored. It has bytes if all versions have
     * theirs. Its identity is the same without them, and so is its size unless a field joins several objects.
     */
    Optional<Version> asValue() {
        if (newest == null) {
            return Optional.empty();
        }
        ByteSink json = new ByteSink(bytesAtMost).int8('{');
        ByteSink identities = new ByteSink(256).int8('{');
        int missingBytes = 0;
        boolean isWhole = true;
        for (Map.Entry<String, List<Version>> field : fields.entrySet()) {
            String label = (json.length() > 1 ? ",\"" : "\"") + field.getKey() + "\":";
            byte[] labelBytes = label.getBytes(StandardCharsets.UTF_8);
            json.raw(labelBytes);
            identities.raw(labelBytes);
            for (Version version : field.getValue()) {
                identities
                        .int64(version.sibling().identity().bits())
                        .int64(version.sibling().contentHash());
                isWhole &= version.sibling().hasBytes();
            }
            List<Sibling> shown = shown(field.getValue());
            if (shown.size() > 1) {
                json.raw(joined(shown).getBytes(StandardCharsets.UTF_8));
            } else if (shown.get(0).hasBytes()) {
                shown.get(0).writeBytes(json);
            } else {
                missingBytes += shown.get(0).size();
            }
        }
        json.int8('}');
        long hash = WriteIdentity.hash(identities.toByteArray());
        long time = Math.min(modified, expires - 1);
        VersionType type = JSON.lasting(time, expires);
        byte[] bytes = isWhole ? json.array() : null;
        int size = json.length() + missingBytes;
        return Optional.of(new Version(
                newest.dot(),
                new Sibling(Sibling.Kind.VALUE, new WriteIdentity(hash), time, type, hash, size, bytes, 0)));
    }

    /** Is this value of {@link KeyState#values} the object? */
    public boolean is(Version value) {
        return newest != null && newest.dot().equals(value.dot());
    }
}
