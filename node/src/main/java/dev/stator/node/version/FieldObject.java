package dev.stator.node.version;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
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
 *   <li>The object exists while it has a field, or a version of a patch that no tombstone names.
 * </ol>
 */
public final class FieldObject {
    private static final String CONTENT_TYPE = "application/json";
    private static final Comparator<Version> BY_TIME = Comparator.comparingLong(
                    (Version version) -> version.sibling().time())
            .thenComparing(Version::dot);

    /** What one patch has set in one field, under whichever dots. */
    record FieldWrite(WriteIdentity patch, String name) {
        static FieldWrite of(Sibling sibling) {
            return new FieldWrite(sibling.identity(), sibling.fieldName());
        }
    }

    private final SortedMap<String, Version> fields = new TreeMap<>();
    private @Nullable Version newest;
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
                .thenComparing(BY_TIME);
        for (Version version : state.live()) {
            Sibling sibling = version.sibling();
            if (sibling.role() == FieldRole.PATCH && !outdatedPatches.contains(sibling.identity())) {
                include(version);
            } else if (sibling.role() == FieldRole.FIELD) {
                FieldWrite write = FieldWrite.of(sibling);
                if (outdated.get(write) != FieldRole.REMOVED) {
                    fields.merge(write.name(), version, (a, b) -> order.compare(a, b) > 0 ? a : b);
                    include(version);
                }
            }
        }
    }

    private void include(Version version) {
        newest = newest == null || BY_TIME.compare(version, newest) > 0 ? version : newest;
        expires = Math.max(expires, version.sibling().expires());
    }

    boolean exists() {
        return newest != null;
    }

    /** The version that each field shows, by name. */
    SortedMap<String, Version> fields() {
        return fields;
    }

    /** When the last of the other fields expires. If there is none, it is when the object expires now. */
    long expiresWithout(Set<String> names) {
        return fields.entrySet().stream()
                .filter(field -> !names.contains(field.getKey()))
                .mapToLong(field -> field.getValue().sibling().expires())
                .max()
                .orElse(expires);
    }

    /** The expiries of those fields that have one, by name. */
    public SortedMap<String, Long> fieldExpiries() {
        SortedMap<String, Long> expiries = new TreeMap<>();
        fields.forEach((name, version) -> {
            if (version.sibling().expires() != Sibling.NEVER) {
                expiries.put(name, version.sibling().expires());
            }
        });
        return expiries;
    }

    /**
     * The object as one value, under the dot of its newest part. It is never stored. It has bytes if all fields have
     * theirs; its identity and size are the same without them.
     */
    Optional<Version> asValue() {
        if (newest == null) {
            return Optional.empty();
        }
        ByteSink json = new ByteSink(256).int8('{');
        ByteSink identities = new ByteSink(256).int8('{');
        int missingBytes = 0;
        for (Map.Entry<String, Version> field : fields.entrySet()) {
            Sibling sibling = field.getValue().sibling();
            String label = (json.length() > 1 ? ",\"" : "\"") + field.getKey() + "\":";
            byte[] labelBytes = label.getBytes(StandardCharsets.UTF_8);
            json.raw(labelBytes);
            identities.raw(labelBytes).int64(sibling.identity().bits()).int64(sibling.contentHash());
            if (sibling.hasBytes()) {
                sibling.writeBytes(json);
            } else {
                missingBytes += sibling.size();
            }
        }
        json.int8('}');
        long hash = WriteIdentity.hash(identities.toByteArray());
        long time = Math.min(modified, expires - 1);
        String type = expires == Sibling.NEVER ? CONTENT_TYPE : TtlParameter.added(CONTENT_TYPE, expires - time);
        byte[] bytes = missingBytes == 0 ? json.toByteArray() : null;
        int size = json.length() + missingBytes;
        return Optional.of(new Version(
                newest.dot(), new Sibling(Sibling.Kind.VALUE, new WriteIdentity(hash), time, type, hash, size, bytes)));
    }

    /** Is this value of {@link KeyState#values} the object? */
    public boolean is(Version value) {
        return newest != null && newest.dot().equals(value.dot());
    }
}
