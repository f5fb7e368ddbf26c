package dev.stator.node.version;

import dev.stator.node.version.FieldObject.FieldWrite;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;

/**
 * What one write does to the fields of a key (PROTOCOL rules 37 and 39), before its versions get their dots. Pure.
 *
 * @param base the state to which the versions are added
 * @param context what they replace in it
 * @param added first the version of the write itself, then fields and field tombstones
 */
public record FieldChange(KeyState base, CausalContext context, List<Sibling> added) {
    /** A patch adds no field to an object with so many. A key keeps as many field tombstones. */
    public static final int FIELDS_MAX = 1_000;

    private static final byte[] NO_BYTES = {};

    /**
     * What the coordinator of a merge patch knows.
     *
     * @param state all that it and the asked owners know, with all bytes
     * @param seen the dots that the patch may replace
     * @param ofAllOwners the states of all owners of the key; empty unless each has answered
     * @param expiredBy what has expired by this time no longer counts; 0 if this node's clock is off
     * @param droppedBy fields that have expired by this time are dropped, since no owner has renewed them; or 0
     */
    public record Knowledge(
            KeyState state, DottedSet seen, List<KeyState> ofAllOwners, long expiredBy, long droppedBy) {}

    /** Does a merge patch have a nested object, and so build on the current value of a field? */
    public static boolean isNested(byte[] patch) {
        String text = new String(patch, StandardCharsets.UTF_8);
        return text.contains(":{")
                && CompactJson.members(text).values().stream().anyMatch(CompactJson::isObject);
    }

    /** @param patch the version of a merge patch, whose bytes are {@link CompactJson} */
    public static FieldChange merging(Sibling patch, Knowledge knowledge) {
        SortedMap<String, String> members = CompactJson.members(patch.text());
        FieldObject before = new FieldObject(knowledge.state().at(patch.time()));
        Set<FieldWrite> settled = settled(knowledge.ofAllOwners());
        Set<Dot> replaced = new HashSet<>();
        List<Version> keptTombstones = new ArrayList<>();
        Map<FieldWrite, Sibling> tombstones = new LinkedHashMap<>();
        for (Version version : knowledge.state().live()) {
            Sibling old = version.sibling();
            if (!knowledge.seen().contains(version.dot())) {
                continue;
            }
            if (!old.role().isNamed()) {
                if (old.role().isPatch() || !old.isValue() || old.expires() <= knowledge.expiredBy()) {
                    replaced.add(version.dot());
                }
                continue;
            }
            FieldWrite write = FieldWrite.of(old);
            String value = members.get(write.name());
            FieldRole next = value == null || old.role() == FieldRole.REMOVED
                    ? old.role()
                    : value.equals(CompactJson.NULL) ? FieldRole.REMOVED : FieldRole.REPLACED;
            boolean isSettled = settled.contains(write) && !before.shows(write);
            if (isSettled || old.expires() <= knowledge.droppedBy()) {
                replaced.add(version.dot());
            } else if (next != old.role()) {
                replaced.add(version.dot());
                tombstones.put(write, tombstone(next, old));
            } else if (next.isTombstone()) {
                keptTombstones.add(version);
            }
        }
        List<Sibling> added = new ArrayList<>();
        members.forEach((name, value) -> {
            if (!value.equals(CompactJson.NULL)) {
                String merged = CompactJson.isObject(value) ? CompactJson.merged(before.valueOf(name), value) : value;
                added.add(field(patch, name, merged, patch.expires()));
            }
        });
        boolean keepsExpiry = added.isEmpty() && before.exists(); // the TTL of the patch has no field to apply to
        long ofEmptyObject = patch.expires() == Sibling.NEVER || members.isEmpty() ? before.expires() : patch.expires();
        added.add(
                0,
                own(
                        patch,
                        keepsExpiry ? before.expiresWithout(members.keySet()).orElse(ofEmptyObject) : patch.expires()));
        added.addAll(oldest(tombstones, keptTombstones, replaced));
        return new FieldChange(knowledge.state().without(replaced), CausalContext.EMPTY, added);
    }

    /**
     * The versions of a whole object: its own, and then its fields. Its bytes are {@link
     * CompactJson} with the object in {@code value}, and milliseconds since 1970 in {@code fieldExpires}.
     */
    public static List<Sibling> versionsOf(Sibling write) {
        List<Sibling> added = new ArrayList<>();
        SortedMap<String, String> body = CompactJson.members(write.text());
        SortedMap<String, String> expiries = CompactJson.members(body.get("fieldExpires"));
        SortedMap<String, String> members = CompactJson.members(body.get("value"));
        long lastExpiry = members.isEmpty() ? write.expires() : write.time() + 1;
        for (Map.Entry<String, String> member : members.entrySet()) {
            String expiry = expiries.get(member.getKey());
            long expires = Math.min(write.expires(), expiry == null ? Sibling.NEVER : Long.parseLong(expiry));
            if (expires > write.time()) {
                added.add(field(write, member.getKey(), member.getValue(), expires));
                lastExpiry = Math.max(lastExpiry, expires);
            }
        }
        added.add(0, own(write, lastExpiry));
        return added;
    }

    /** When the last of what a write with a TTL sets expires; empty for a merge patch that sets no field. */
    public static OptionalLong expiryOf(Sibling write) {
        if (write.role() == FieldRole.WHOLE_OBJECT) {
            return OptionalLong.of(versionsOf(write).get(0).expires());
        }
        boolean setsNoField = write.role() == FieldRole.MERGE_PATCH
                && CompactJson.members(write.text()).values().stream().allMatch(CompactJson.NULL::equals);
        return setsNoField ? OptionalLong.empty() : OptionalLong.of(write.expires());
    }

    /**
     * The change of a write that replaces what its context covers.
     *
     * @param versions the tombstone of a delete, or those of {@link #versionsOf}
     * @param own the coordinator's state
     * @param all the same, merged with what the asked owners know
     * @param ofAllOwners the states of all owners of the key; empty unless each has answered
     */
    public static FieldChange replacing(
            List<Sibling> versions, CausalContext context, KeyState own, KeyState all, List<KeyState> ofAllOwners) {
        Set<Version> covered = new LinkedHashSet<>(all.replacedBy(context));
        Set<FieldWrite> settled = new HashSet<>(settled(ofAllOwners));
        for (Version version : all.live()) {
            if (version.sibling().role() == FieldRole.FIELD && !covered.contains(version)) {
                settled.remove(FieldWrite.of(version.sibling())); // the attempt stays, and so does its tombstone
            }
        }
        Map<FieldWrite, Sibling> tombstones = new LinkedHashMap<>();
        List<Version> kept = new ArrayList<>();
        Set<Dot> dropped = new HashSet<>();
        for (Version version : all.live()) {
            Sibling old = version.sibling();
            if (!old.role().isNamed()) {
                continue;
            }
            if (settled.contains(FieldWrite.of(old))) {
                dropped.add(version.dot());
            } else if (covered.contains(version)) {
                tombstones.put(FieldWrite.of(old), tombstone(FieldRole.REMOVED, old));
            } else if (old.role().isTombstone()) {
                kept.add(version);
            }
        }
        KeyState base = own.merge(new KeyState(DottedSet.ofDots(dropped), List.of(), List.of()));
        Set<Dot> surplus = new HashSet<>();
        List<Sibling> added = new ArrayList<>(versions);
        added.addAll(oldest(tombstones, kept, surplus));
        return new FieldChange(base.without(surplus), context, added);
    }

    /** Gives the versions their dots. The acknowledgement covers them, and no field that the write has left. */
    public KeyState.Put applied(Actor actor) {
        KeyState.Put first = base.put(context, added.get(0), actor);
        KeyState state = first.state().with(added.subList(1, added.size()), actor);
        DottedSet acknowledged = first.ack().dots();
        long[] counters = new long[added.size()];
        for (int i = 0; i < counters.length; i++) {
            counters[i] = first.made().dot().counter() + i;
        }
        acknowledged = acknowledged.union(DottedSet.of(List.of(DottedSet.Entry.of(actor, 0, counters))));
        return new KeyState.Put(
                state, first.made(), new CausalContext(acknowledged, first.ack().writes()));
    }

    /** The size of an object: its fields, and its bytes as JSON. */
    public record Size(int fields, int bytes) {
        /** @param body the bytes of a whole object */
        public static Size ofWholeObject(byte[] body) {
            String object = CompactJson.members(new String(body, StandardCharsets.UTF_8))
                    .getOrDefault("value", "");
            return new Size(CompactJson.members(object).size(), object.getBytes(StandardCharsets.UTF_8).length);
        }

        public static Size of(KeyState state) {
            FieldObject object = new FieldObject(state);
            int bytes = object.asValue().map(value -> value.sibling().size()).orElse(0);
            return new Size(object.fieldCount(), bytes);
        }
    }

    /** The field writes whose tombstone every owner holds: none of them can have an attempt that it has not shown. */
    private static Set<FieldWrite> settled(List<KeyState> ofAllOwners) {
        Set<FieldWrite> settled = Set.of();
        for (int i = 0; i < ofAllOwners.size(); i++) {
            Set<FieldWrite> held = new HashSet<>();
            for (Version version : ofAllOwners.get(i).live()) {
                if (version.sibling().role().isTombstone()) {
                    held.add(FieldWrite.of(version.sibling()));
                }
            }
            if (i > 0) {
                held.retainAll(settled);
            }
            settled = held;
        }
        return settled;
    }

    /**
     * Returns the new tombstones that fit beside the kept ones, and adds kept ones that do not fit to {@code replaced}.
     * Those of the oldest fields stay: an owner that is down has no attempt of a later patch.
     */
    private static List<Sibling> oldest(Map<FieldWrite, Sibling> made, List<Version> kept, Set<Dot> replaced) {
        List<Sibling> all = new ArrayList<>(made.values());
        if (made.size() + kept.size() <= FIELDS_MAX) {
            return List.copyOf(all);
        }
        kept.forEach(version -> all.add(version.sibling()));
        all.sort(Comparator.comparingLong(Sibling::time));
        Set<Sibling> surplus = new HashSet<>(all.subList(FIELDS_MAX, all.size()));
        kept.stream().filter(old -> surplus.contains(old.sibling())).forEach(old -> replaced.add(old.dot()));
        return made.values().stream().filter(one -> !surplus.contains(one)).toList();
    }

    private static Sibling own(Sibling write, long expires) {
        return value(write, write.type(), NO_BYTES, expires);
    }

    private static Sibling field(Sibling write, String name, String json, long expires) {
        VersionType type = new VersionType(FieldRole.FIELD, name, 0);
        return value(write, type, json.getBytes(StandardCharsets.UTF_8), expires);
    }

    private static Sibling value(Sibling write, VersionType type, byte[] bytes, long expires) {
        VersionType lasting = type.lasting(write.time(), expires);
        return Sibling.value(write.identity(), write.time(), lasting, WriteIdentity.hash(bytes), bytes);
    }

    private static Sibling tombstone(FieldRole role, Sibling old) {
        VersionType type = new VersionType(role, old.fieldName(), 0);
        long hash = WriteIdentity.hash(NO_BYTES);
        return new Sibling(Sibling.Kind.TOMBSTONE, old.identity(), old.time(), type, hash, 0, NO_BYTES);
    }
}
