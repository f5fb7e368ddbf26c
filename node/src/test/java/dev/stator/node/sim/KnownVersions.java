package dev.stator.node.sim;

import dev.stator.node.message.ReadOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.Dot;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.KnownWrite;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the sets of versions that nodes and answers know:
 *
 * <ol>
 *   <li>A node never knows less of a key than before, except for purged and pruned versions.
 *   <li>Each known version was made.
 *   <li>A known version that is not live was replaced by another known one, which was allowed to replace it (PROTOCOL
 *       rule 6).
 *   <li>A node that knows a version knows all versions in its writer's context, and has none of them live (CONSISTENCY
 *       G4).
 *   <li>While a version is live, {@code recent} names the writes in its writer's context, as far as there is room;
 *       otherwise late retries of them would make new versions (PROTOCOL §1).
 * </ol>
 */
final class KnownVersions implements Checker {
    private final History history;
    private final VersionRegistry registry;
    private final Purges purges;
    private final Map<Key, Set<Long>> checkedStates = new HashMap<>(); // digests of checked states
    private final IdentityHashMap<VersionRegistry.Made, VersionRegistry.Made> replacers = new IdentityHashMap<>();

    KnownVersions(History history, VersionRegistry registry, Purges purges) {
        this.purges = purges;
        this.history = history;
        this.registry = registry;
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        if (!known(key, after.state()).containsAll(before.state().known())) {
            history.violated(
                    "a store knows no less than before",
                    node + " knew " + before.state() + " of " + key + " and writes " + after.state());
        }
        for (Version version : before.state().live()) {
            KnownWrite named = new KnownWrite(
                    version.sibling().identity(),
                    version.dot(),
                    version.sibling().time());
            if (after.state().version(version.dot()).isEmpty() && !isRemembered(named, after.state())) {
                history.violated(
                        "a store remembers the writes that it replaced", node + " replaced " + version + " of " + key);
            }
        }
        check(key, after.state(), node);
    }

    @Override
    public void onEnd(Operation operation) {
        if (operation.read() instanceof ReadOutcome.Answer answer) {
            check(operation.key(), answer.state(), operation);
        }
    }

    /** Returns the known, purged and pruned versions. {@link Purges} checks that they could be purged. */
    private DottedSet known(Key key, KeyState state) {
        return state.known().union(purges.purged(key));
    }

    /** Checks each state once: later versions cannot make it wrong. */
    private void check(Key key, KeyState state, Object where) {
        if (!checkedStates.computeIfAbsent(key, _ -> new HashSet<>()).add(state.digest())) {
            return;
        }
        Map<Dot, VersionRegistry.Made> made = registry.of(key);
        List<VersionRegistry.Made> known = new ArrayList<>();
        DottedSet dots = known(key, state);
        for (DottedSet.Entry entry : dots.entries()) {
            for (long counter = 1; counter <= entry.upTo(); counter++) {
                add(new Dot(entry.actor(), counter), made, known, key, where);
            }
            for (long counter : entry.cloud()) {
                add(new Dot(entry.actor(), counter), made, known, key, where);
            }
        }
        for (VersionRegistry.Made one : known) {
            if (state.known().contains(one.dot())) {
                checkContext(key, one, state, dots, where);
                checkReplaced(key, one, state, known, where);
            }
        }
    }

    private void add(
            Dot dot, Map<Dot, VersionRegistry.Made> made, List<VersionRegistry.Made> known, Key key, Object where) {
        VersionRegistry.Made one = made.get(dot);
        if (one == null) {
            history.violated(
                    "each known version was made", where + " knows " + dot + ", which no node made; key=" + key);
        } else {
            known.add(one);
        }
    }

    private void checkContext(Key key, VersionRegistry.Made one, KeyState state, DottedSet known, Object where) {
        Optional<CausalContext> context = one.write().request().context();
        if (context.isEmpty() || context.get().dots().isEmpty()) {
            return;
        }
        DottedSet seen = context.get().dots();
        if (!known.containsAll(seen)) {
            history.violated(
                    "a store that knows a write knows its context",
                    where + " knows " + one + " and not its whole context; key=" + key + " state=" + state);
        }
        for (Version version : state.live()) {
            if (seen.contains(version.dot())) {
                history.violated(
                        "no sibling has seen another",
                        where + " has " + version + " live beside " + one + "; key=" + key + " state=" + state);
            }
        }
        for (KnownWrite named :
                state.version(one.dot()).isPresent() ? context.get().writes() : List.<KnownWrite>of()) {
            if (state.version(named.dot()).isEmpty() && !isRemembered(named, state)) {
                history.violated(
                        "a store remembers the writes in a context",
                        where + " knows " + one + " and not the write of " + named.dot() + "; key=" + key + " state="
                                + state + " recent=" + state.recent());
            }
        }
    }

    /** Returns whether {@code recent} names the write, or is full of newer ones. */
    static boolean isRemembered(KnownWrite named, KeyState state) {
        List<KnownWrite> recent = state.recent();
        return recent.contains(named)
                || recent.size() == KeyState.RECENT_MAX && recent.getLast().compareTo(named) < 0;
    }

    private void checkReplaced(
            Key key, VersionRegistry.Made one, KeyState state, List<VersionRegistry.Made> known, Object where) {
        if (state.version(one.dot()).isPresent()) {
            return;
        }
        VersionRegistry.Made usual = replacers.get(one);
        if (usual != null && state.known().contains(usual.dot())) {
            return;
        }
        for (int i = known.size() - 1; i >= 0; i--) { // an actor's later versions are the likelier ones
            VersionRegistry.Made other = known.get(i);
            if (VersionRegistry.mayReplace(other, one)) {
                replacers.put(one, other);
                return;
            }
        }
        history.violated(
                "a version is replaced only by a write that has seen it",
                where + " knows no version that could replace " + one + "; key=" + key + " state=" + state);
    }
}
