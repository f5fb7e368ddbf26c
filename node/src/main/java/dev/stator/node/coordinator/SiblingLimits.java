package dev.stator.node.coordinator;

import dev.stator.node.version.CausalContext;
import dev.stator.node.version.FieldRole;
import dev.stator.node.version.ImportMarks;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How much a key may hold of concurrent writes (PROTOCOL rule 13). All stored values count, also those of an object,
 * which clients see as one value. A put or a whole object is refused if the values that it leaves reach a limit, unless
 * it replaces at least as much as it adds. Pure.
 *
 * @param replacesExpired whether a write at the limit replaces what has expired, since this node's clock is right
 */
record SiblingLimits(int siblingsMax, long bytesMax, int fieldsMax, long fieldBytesMax, boolean replacesExpired) {
    /** Twice the fields of the largest whole object. Each of them is a version in the record. */
    private static final int FIELDS_MAX = 20_000;

    /** Less than for siblings: a get copies the fields into one value, and a patch asks for all of them. */
    private static final long FIELD_BYTES_MAX = 8 << 20;

    /** A delete is never refused. With so many tombstones in a key, the next write replaces them. */
    static final int TOMBSTONES_MAX = 1_000;

    /** Merges take a key beyond the limits, and its backup must be restorable. So an import has higher ones. */
    private static final SiblingLimits OF_IMPORTS = new SiblingLimits(10_000, 80 << 20, 100_000, 36 << 20, false);

    /** @param siblings an object counts with its concurrent writes, or with those of one field if they are more */
    private record Load(int siblings, long bytes, int fields, long fieldBytes) {
        /** @param expiredBy fields that have expired by then only wait for a renewal, and are no siblings */
        static Load of(List<Sibling> versions, long expiredBy) {
            Set<WriteIdentity> plain = new HashSet<>();
            Set<WriteIdentity> ofObject = new HashSet<>();
            Map<String, Integer> byField = new HashMap<>();
            int mostInOneField = 0;
            long bytes = 0;
            int fields = 0;
            long fieldBytes = 0;
            for (Sibling version : versions) {
                if (version.role() == FieldRole.FIELD) {
                    int counted = version.expires() > expiredBy ? 1 : 0;
                    int lasting = byField.merge(version.fieldName(), counted, Integer::sum);
                    mostInOneField = Math.max(mostInOneField, lasting);
                    fieldBytes += version.size();
                    fields++;
                } else if (version.isValue()) {
                    boolean isNew = (version.role() == FieldRole.NONE ? plain : ofObject).add(version.identity());
                    bytes += isNew ? version.size() : 0;
                }
            }
            return new Load(
                    plain.size() + Math.max(ofObject.size(), mostInOneField), bytes + fieldBytes, fields, fieldBytes);
        }
    }

    static SiblingLimits of(CoordinatorSettings store, boolean isClockRight) {
        return new SiblingLimits(
                store.siblingsMax(), store.siblingBytesMax(), FIELDS_MAX, FIELD_BYTES_MAX, isClockRight);
    }

    boolean mayRefuse(KeyState own) {
        return own.live().size() >= Math.min(siblingsMax, fieldsMax)
                || own.valueSize() >= Math.min(bytesMax, fieldBytesMax);
    }

    /** Returns why the key does not take these versions under this context; empty if it does. */
    Optional<WriteDecision.TooManySiblings> refusal(
            KeyState own, CausalContext context, List<Sibling> added, long now) {
        if (!mayRefuse(own)) {
            return Optional.empty();
        }
        Set<Version> replaced = new HashSet<>(own.replacedBy(context));
        List<Sibling> stored = own.live().stream().map(Version::sibling).toList();
        List<Sibling> next = new ArrayList<>();
        own.live().stream().filter(old -> !replaced.contains(old)).forEach(old -> next.add(old.sibling()));
        long expiredBy = replacesExpired ? now : 0;
        Load before = Load.of(stored, expiredBy);
        Load left = Load.of(next, expiredBy);
        next.addAll(added);
        Load after = Load.of(next, expiredBy);
        boolean isImported = stored.stream().anyMatch(old -> ImportMarks.isIncomplete(old.contentType()));
        return refuses(before, left, after) && (!isImported || OF_IMPORTS.refuses(before, left, after))
                ? Optional.of(new WriteDecision.TooManySiblings(before.siblings(), before.bytes()))
                : Optional.empty();
    }

    private boolean refuses(Load before, Load left, Load after) {
        return exceeds(siblingsMax, before.siblings(), left.siblings(), after.siblings())
                || exceeds(bytesMax, before.bytes(), left.bytes(), after.bytes())
                || exceeds(fieldsMax, before.fields(), left.fields(), after.fields())
                || exceeds(fieldBytesMax, before.fieldBytes(), left.fieldBytes(), after.fieldBytes());
    }

    private static boolean exceeds(long limit, long before, long left, long after) {
        return left >= limit && (left == before || after > before);
    }

    /**
     * Returns the context with the writes that have expired. A context covers all fields of a patch or none, so a patch
     * counts only once its last field has expired.
     *
     * @param all the own state, merged with those of a read quorum, which may have renewals
     */
    CausalContext withExpired(CausalContext context, KeyState own, KeyState all, long now) {
        if (!replacesExpired) {
            return context;
        }
        List<Version> values =
                own.live().stream().filter(one -> one.sibling().isValue()).toList();
        Set<WriteIdentity> lasting = new HashSet<>();
        Stream.concat(values.stream(), all.live().stream())
                .filter(one -> one.sibling().isValue() && one.sibling().expires() > now)
                .forEach(one -> lasting.add(one.sibling().identity()));
        return context.union(CausalContext.ofVersions(values.stream()
                .filter(one -> !lasting.contains(one.sibling().identity()))
                .toList()));
    }

    /** Returns the context with the tombstones of concurrent deletes, if the key has too many of them. */
    static CausalContext withSurplusTombstones(CausalContext context, KeyState own) {
        if (own.live().size() < TOMBSTONES_MAX) {
            return context;
        }
        List<Version> tombstones = own.live().stream()
                .filter(one -> !one.sibling().isValue() && one.sibling().role() == FieldRole.NONE)
                .toList();
        return tombstones.size() < TOMBSTONES_MAX ? context : context.union(CausalContext.ofVersions(tombstones));
    }
}
