package dev.stator.node.sim;

import dev.stator.node.kernel.Lifetimes;
import dev.stator.node.version.Dot;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.KnownWrite;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a state which knows a replaced version also names its write, as far as {@code recent} has room (PROTOCOL
 * §1), so that a retry of the write makes no second version (PROTOCOL rule 12).
 *
 * <p>With contexts this holds only for the writes that they name, which {@link KnownVersions} checks; and pruning
 * removes names. So this is promised where users name no contexts, and nothing is pruned.
 */
final class RecentWrites implements Checker {
    private final History history;
    private final boolean isPromised;
    private final Map<Key, Map<Dot, KnownWrite>> named = new HashMap<>();
    private final Map<Key, Set<Long>> checkedStates = new HashMap<>(); // digests of checked states

    RecentWrites(History history, SimCluster cluster) {
        this.history = history;
        this.isPromised =
                cluster.swarm().hasNoContexts() && cluster.swarm().lifetimes.equals(Lifetimes.USUAL);
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        KeyState state = after.state();
        if (!isPromised
                || !checkedStates.computeIfAbsent(key, _ -> new HashSet<>()).add(state.digest())) {
            return;
        }
        Map<Dot, KnownWrite> all = named.computeIfAbsent(key, _ -> new HashMap<>());
        for (Version version : state.live()) {
            if (!all.containsKey(version.dot())) {
                checkNoSecondVersion(node, key, version, state, all);
                KnownWrite made = new KnownWrite(
                        version.sibling().identity(),
                        version.dot(),
                        version.sibling().time());
                all.put(version.dot(), made);
            }
        }
        for (KnownWrite one : all.values()) {
            if (state.known().contains(one.dot())
                    && state.version(one.dot()).isEmpty()
                    && !KnownVersions.isRemembered(one, state)) {
                history.violated(
                        "a store remembers the write of each replaced version",
                        node + " knows that " + one + " was replaced, and does not name its write; key=" + key
                                + " state=" + state + " recent=" + state.recent());
            }
        }
    }

    /** A node makes a version at this moment. Its state must not know another version of the same write. */
    private void checkNoSecondVersion(SimNode node, Key key, Version made, KeyState state, Map<Dot, KnownWrite> all) {
        for (KnownWrite one : all.values()) {
            if (one.identity().equals(made.sibling().identity())
                    && state.known().contains(one.dot())
                    && (state.version(one.dot()).isPresent() || state.recent().contains(one))) {
                history.violated(
                        "a known write gets no second version",
                        node + " makes " + made + ", and knows " + one + "; key=" + key);
            }
        }
    }
}
