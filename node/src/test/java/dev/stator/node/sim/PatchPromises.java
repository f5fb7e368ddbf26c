package dev.stator.node.sim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.sim.PatchAttempts.Attempt;
import dev.stator.node.sim.PatchAttempts.FieldValue;
import dev.stator.node.version.Dot;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.EntityTag;
import dev.stator.node.version.FieldRole;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the promises of patches (CONSISTENCY, "Objects and patches"; PROTOCOL §7). {@link AckedWrites} checks that
 * reads know the acknowledged ones.
 *
 * <ol>
 *   <li>A get shows one object. If it knows a value that no known write of that field has seen, it shows such a value:
 *       changes of other fields and concurrent removals take nothing away.
 *   <li>A value that a known removal has seen is not shown, under whichever dot. Only another attempt may return, once
 *       the field tombstone is dropped or purged.
 *   <li>A field tombstone is not dropped while an owner holds an attempt of its own that the coordinator does not know.
 *   <li>A write replaces the earlier acknowledged values of its fields if it knows them, and under gentle faults it
 *       does. A delete with a context leaves the patches that the context does not know.
 *   <li>A coordinator that knows a write decides it again only after eight others.
 *   <li>A retried patch does not return the ETag that a later write has made.
 *   <li>At the end all nodes show the same.
 * </ol>
 */
final class PatchPromises implements Checker {
    private final History history;
    private final SimCluster cluster;
    private final PatchAttempts attempts;
    private final Questions questions;
    private final Purges purges;
    private final Map<UserWrite, Long> inQuorumSince = new HashMap<>();
    private final Set<FieldValue> forgotten = new HashSet<>();
    private final Map<Key, JsonNode> shownAtTheEnd = new HashMap<>();

    PatchPromises(History history, SimCluster cluster, PatchAttempts attempts, Questions questions, Purges purges) {
        this.history = history;
        this.cluster = cluster;
        this.attempts = attempts;
        this.questions = questions;
        this.purges = purges;
        attempts.whenDecided((attempt, before) -> {
            checkOnce(attempt, before);
            checkDropped(attempt, before);
            if (attempt.write().isPlain()) {
                checkReplaces(attempt);
            } else {
                checkLeaves(attempt, before);
                noteUnlearned(attempt, before);
            }
        });
    }

    private void checkOnce(Attempt attempt, KeyState before) {
        List<Attempt> known = attempts.of(attempt.key()).stream()
                .filter(other -> before.known().contains(other.dot()))
                .toList();
        boolean isRepeated = known.stream().anyMatch(other -> other.write() == attempt.write());
        if (isRepeated
                && attempt.write().request().isPatch()
                && known.size() <= KeyState.RECENT_MAX
                && !hasContexts(known)) {
            history.violated("a retried patch takes effect once", attempt + " repeats one of " + known);
        }
    }

    /** A context makes a node know dots without their writes. */
    private static boolean hasContexts(List<Attempt> attempts) {
        return attempts.stream().anyMatch(one -> !one.write().isPlain());
    }

    private void checkDropped(Attempt attempt, KeyState before) {
        Set<FieldValue> dropped = tombstonesIn(attempt.key(), before);
        dropped.removeAll(tombstonesIn(attempt.key(), attempt.state()));
        for (FieldValue value : dropped) {
            history.count("field tombstone dropped");
            forgotten.add(value);
            Dot first = value.dots.keySet().iterator().next();
            value.dots.forEach((dot, other) -> {
                boolean isHeld = cluster.owners(attempt.key()).contains(other.maker())
                        && other.maker()
                                .disk()
                                .durable(Table.RECORDS, attempt.key())
                                .state()
                                .version(dot)
                                .isPresent();
                boolean isEarlier = dot.equals(first) || !other.state().known().contains(first);
                if (isHeld
                        && isEarlier
                        && attempt.write().request().isPatch()
                        && !attempt.state().known().contains(dot)) {
                    history.violated("a field tombstone outlasts the owners' attempts", attempt + " forgets " + value);
                }
            });
        }
    }

    /**
     * A delete's context covers fields and field tombstones that its coordinator lacks. It cannot learn of them without
     * the owners' answers, or before W owners hold them.
     */
    private void noteUnlearned(Attempt delete, KeyState before) {
        DottedSet seen = delete.write().request().context().orElseThrow().dots();
        boolean lackedAnswers = questions.excuse(delete.maker(), delete.write());
        long begun = delete.write().tries().get(0).begun();
        Set<FieldValue> renewed = tombstonesIn(delete.key(), delete.state());
        for (Attempt other : attempts.of(delete.key())) {
            boolean mustLearn = !lackedAnswers && inQuorumSince.getOrDefault(other.write(), Long.MAX_VALUE) < begun;
            if (!mustLearn && seen.contains(other.dot()) && !before.known().contains(other.dot())) {
                valuesIn(delete.key(), other.state(), Set.of(FieldRole.FIELD, FieldRole.REMOVED, FieldRole.REPLACED))
                        .stream()
                        .filter(value -> !renewed.contains(value))
                        .forEach(forgotten::add);
            }
        }
    }

    private Set<FieldValue> tombstonesIn(Key key, KeyState state) {
        return valuesIn(key, state, Set.of(FieldRole.REMOVED, FieldRole.REPLACED));
    }

    private Set<FieldValue> valuesIn(Key key, KeyState state, Set<FieldRole> roles) {
        Set<FieldValue> values = new HashSet<>();
        for (Version version : state.live()) {
            if (roles.contains(version.sibling().role())) {
                values.add(attempts.valueOf(key, version));
            }
        }
        return values;
    }

    private void checkReplaces(Attempt attempt) {
        long begun = attempt.write().tries().get(0).begun();
        DottedSet known = attempt.state().known().union(purges.purged(attempt.key()));
        for (FieldValue value : attempts.valuesOf(attempt.key()).values()) {
            boolean isEarlier = inQuorumSince.getOrDefault(value.write, Long.MAX_VALUE) < begun;
            if (!isEarlier || value.dots.size() > 1 || !attempt.names(value.field)) {
                continue;
            }
            boolean isKnown = value.dots.keySet().stream().anyMatch(known::contains);
            boolean isLive = value.dots.keySet().stream()
                    .anyMatch(dot -> attempt.state().version(dot).isPresent());
            boolean mustKnow = cluster.swarm().promisesOneVersion() && !history.mayBeLost(attempt.key(), 0);
            if (isLive || !isKnown && mustKnow) {
                history.violated("a patch replaces the earlier values of its fields", attempt + " leaves " + value);
            }
        }
    }

    private void checkLeaves(Attempt delete, KeyState before) {
        DottedSet seen = delete.write().request().context().orElseThrow().dots();
        for (Version version : before.live()) {
            if (version.sibling().role() == FieldRole.FIELD
                    && delete.state().version(version.dot()).isEmpty()
                    && !VersionRegistry.knows(seen, attempts.valueOf(delete.key(), version).write)) {
                history.violated("a delete removes only the fields that it has seen", delete + " removes " + version);
            }
        }
    }

    @Override
    public void onEnd(Operation operation) {
        if (operation.outcome() instanceof WriteOutcome.Written written && operation.write() != null) {
            checkEntityTag(operation, operation.write(), written.identity());
        }
        if (operation.outcome() instanceof WriteOutcome.Written && cluster.isInQuorum(operation)) {
            inQuorumSince.putIfAbsent(operation.write(), operation.ended());
        } else if (operation.read() instanceof ReadOutcome.Answer answer) {
            List<Version> values = answer.state().values();
            if (values.size() > 1) {
                history.violated("a get shows one object", operation.toString());
            }
            JsonNode shown = values.isEmpty()
                    ? JsonNodeFactory.instance.objectNode()
                    : PatchAttempts.parsed(values.get(0).sibling().bytes());
            checkShown(operation, answer.state().known(), shown);
            if (operation.isCalm() && !shown.equals(shownAtTheEnd.computeIfAbsent(operation.key(), _ -> shown))) {
                history.violated(
                        "all nodes show the same object", operation + " is not " + shownAtTheEnd.get(operation.key()));
            }
        }
    }

    private void checkEntityTag(Operation operation, UserWrite write, WriteIdentity tag) {
        if (write.tries().size() == 1 || !write.request().isPatch()) {
            return;
        }
        List<Attempt> all = attempts.of(operation.key());
        int first = all.stream().map(Attempt::write).toList().indexOf(write);
        List<Attempt> making = all.subList(Math.max(0, first), all.size()).stream()
                .filter(one -> hasTag(one.state(), tag))
                .toList();
        // The patch's own attempts also make an ETag when they merge, and a later patch that changes nothing keeps it.
        boolean isOwn = making.stream().anyMatch(one -> one.write() == write)
                || all.stream()
                        .filter(one -> one.write() == write)
                        .map(Attempt::state)
                        .reduce(KeyState::merge)
                        .filter(merged -> hasTag(merged, tag))
                        .isPresent();
        if (!making.isEmpty() && !isOwn) {
            history.violated("a retry returns no ETag of a later write", operation + " has that of " + making);
        }
    }

    private static boolean hasTag(KeyState state, WriteIdentity tag) {
        return !state.values().isEmpty() && EntityTag.identityOf(state.values()).equals(tag);
    }

    private void checkShown(Operation get, DottedSet read, JsonNode shown) {
        DottedSet purged = purges.purged(get.key());
        DottedSet known = read.union(purged);
        Map<String, FieldValue> values = attempts.valuesOf(get.key());
        shown.forEachEntry((field, number) -> {
            if (number.isObject()) { // NestedMembers checks its content
                return;
            }
            FieldValue value = values.get(field + "=" + number);
            if (value == null) {
                history.violated("each field has a patch", get + " shows " + shown);
            } else if (isReplaced(value, known, false)) {
                checkReturned(get, value, known, purged);
            }
        });
        for (FieldValue value : values.values()) {
            boolean isCurrent =
                    value.dots.keySet().stream().anyMatch(read::contains) && !isReplaced(value, known, false);
            if (isCurrent && !shown.has(value.field)) {
                history.violated("a field stays until it is removed", get + " shows " + shown + " without " + value);
            }
        }
    }

    /** Two patches that each replaced an attempt of the other show one of their values. */
    private void checkReturned(Operation get, FieldValue value, DottedSet known, DottedSet purged) {
        boolean isForgotten =
                forgotten.contains(value) || value.dots.keySet().stream().anyMatch(purged::contains);
        if (value.dots.size() == 1 || !isForgotten && isReplaced(value, known, true)) {
            history.violated(
                    "a removed or replaced field does not return",
                    value + ", which " + value.replacedBy + " replaced, is in " + get);
        } else {
            history.count("field returned from a second attempt");
        }
    }

    private static boolean isReplaced(FieldValue value, DottedSet known, boolean byRemoval) {
        return value.replacedBy.stream()
                .anyMatch(by -> known.contains(by.dot()) && (!byRemoval || by.removes(value.field)));
    }
}
