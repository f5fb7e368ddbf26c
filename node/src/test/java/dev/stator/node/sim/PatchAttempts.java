package dev.stator.node.sim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.stator.node.version.Dot;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.FieldRole;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Registers each attempt of a {@link Shopper}'s write that a coordinator decides, and which values of the fields that
 * it names it has seen replaced. Reports versions that no user wrote.
 */
final class PatchAttempts implements Checker {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The value that one patch gives to one field, in all attempts. */
    static final class FieldValue {
        final UserWrite write;
        final String field;
        /** The attempt that made each of its dots. */
        final Map<Dot, Attempt> dots = new LinkedHashMap<>();

        final List<Attempt> replacedBy = new ArrayList<>();

        FieldValue(UserWrite write, String field) {
            this.write = write;
            this.field = field;
        }

        @Override
        public String toString() {
            return field + "=" + write.number() + dots.keySet();
        }
    }

    /**
     * @param body of the patch; missing for other writes
     * @param state of the key at the coordinator, with this attempt
     */
    record Attempt(UserWrite write, JsonNode body, Key key, Dot dot, SimNode maker, KeyState state) {
        boolean names(String field) {
            return write.request().isDelete() || body.has(field);
        }

        /** A delete is concurrent with a patch that its context does not know, whatever its coordinator knows. */
        boolean appliesTo(FieldValue value) {
            return value.write != write
                    && names(value.field)
                    && write.request()
                            .context()
                            .map(context -> VersionRegistry.knows(context.dots(), value.write))
                            .orElse(true);
        }

        boolean removes(String field) {
            return write.request().isDelete() || body.path(field).isNull();
        }

        @Override
        public String toString() {
            return write + "@" + dot + " at " + maker;
        }
    }

    private final History history;
    private final Map<WriteIdentity, UserWrite> writes = new HashMap<>();
    private final Map<SimNode, Map<Key, KeyState>> lastWritten = new HashMap<>();
    private final Map<Key, Set<Dot>> registered = new HashMap<>();
    private final Map<Key, List<Attempt>> attempts = new HashMap<>();
    private final Map<Key, Map<String, FieldValue>> values = new HashMap<>();
    private BiConsumer<Attempt, KeyState> onAttempt = (attempt, before) -> {};

    PatchAttempts(History history) {
        this.history = history;
    }

    static JsonNode parsed(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@code then} gets each new attempt, and its coordinator's state before it. */
    void whenDecided(BiConsumer<Attempt, KeyState> then) {
        onAttempt = onAttempt.andThen(then);
    }

    List<Attempt> of(Key key) {
        return attempts.computeIfAbsent(key, _ -> new ArrayList<>());
    }

    /** Returns the values by field and number of the patch, such as {@code a=7}. */
    Map<String, FieldValue> valuesOf(Key key) {
        return values.computeIfAbsent(key, _ -> new LinkedHashMap<>());
    }

    /** Returns the value that a field or a field tombstone stands for. */
    FieldValue valueOf(Key key, Version version) {
        UserWrite write = writeOf(version);
        String field = version.sibling().fieldName();
        return valuesOf(key).computeIfAbsent(field + "=" + write.number(), _ -> new FieldValue(write, field));
    }

    private UserWrite writeOf(Version version) {
        return Objects.requireNonNull(writes.get(version.sibling().identity()));
    }

    @Override
    public void onBegin(Operation operation) {
        if (operation.write() != null) {
            writes.put(operation.write().request().identity(), operation.write());
        }
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        KeyState last = lastWritten.computeIfAbsent(node, _ -> new HashMap<>()).put(key, after.state());
        boolean isDamaged = node.disk().isDamaged(key); // the cache may still have the record
        KeyState base =
                isDamaged && last != null && after.state().known().containsAll(last.known()) ? last : before.state();
        Set<Dot> known = registered.computeIfAbsent(key, _ -> new HashSet<>());
        List<Version> made = after.state().live().stream()
                .filter(one -> known.add(one.dot()))
                .toList();
        if (made.isEmpty()) {
            return;
        }
        if (!made.stream()
                .allMatch(version -> writes.containsKey(version.sibling().identity()))) {
            history.violated("each version has a write", node + " has " + made + "; key=" + key);
            return;
        }
        UserWrite write = writeOf(made.get(0));
        JsonNode body = write.request().isPatch() ? parsed(write.request().bytes()) : MissingNode.getInstance();
        Attempt attempt = new Attempt(write, body, key, made.get(0).dot(), node, after.state());
        for (FieldValue value : valuesOf(key).values()) {
            if (attempt.appliesTo(value) && isReplacedIn(after.state(), value)) {
                value.replacedBy.add(attempt);
            }
        }
        for (Version version : made) {
            write.dots().add(version.dot());
            if (version.sibling().role() == FieldRole.FIELD) {
                valueOf(key, version).dots.put(version.dot(), attempt);
            } else if (!version.sibling().role().isPatch() && version.sibling().role() != FieldRole.NONE) {
                valueOf(key, version).write.dots().add(version.dot()); // a retry is acknowledged with it
            }
        }
        onAttempt.accept(attempt, base);
        of(key).add(attempt);
    }

    private static boolean isReplacedIn(KeyState state, FieldValue value) {
        DottedSet known = state.known();
        return value.dots.keySet().stream()
                .anyMatch(dot -> known.contains(dot) && state.version(dot).isEmpty());
    }
}
