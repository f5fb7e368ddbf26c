package dev.stator.node.sim;

import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.Dot;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.KnownWrite;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.node.view.LinkSeen;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks what linked stores promise (PROTOCOL §6): no write is lost that a surviving store has acknowledged, no
 * replaced value comes back, and an owner notes a tombstone only when all owners everywhere have held it.
 */
final class LinkPromises {
    private static final Comparator<Dot> STAMP_ORDER =
            Comparator.comparingLong(Dot::counter).thenComparing(dot -> dot);

    private record Named(Key key, Dot dot) {}

    private record Acknowledged(SimCluster store, Key key, WriteOutcome.Written written) {}

    private final Regions regions;

    private final Map<Key, List<KeyState>> purged = new HashMap<>();

    private final List<Acknowledged> acknowledged = new ArrayList<>();

    /** The placement version under which each node first held a version. */
    private final Map<Named, Map<SimNode, Integer>> holders = new HashMap<>();

    private long linkedAt;

    LinkPromises(Regions regions) {
        this.regions = regions;
    }

    void watch(SimCluster store) {
        linkedAt = store.now();
        store.history().add(new Checker() {
            @Override
            public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
                written(store, node, key, before, after);
            }

            @Override
            public void onDrop(SimNode node, Table table, Key key, StoredRecord before) {
                if (table == Table.RECORDS) {
                    purged.computeIfAbsent(key, _ -> new ArrayList<>()).add(before.state());
                }
            }
        });
    }

    private void written(SimCluster store, SimNode node, Key key, StoredRecord before, StoredRecord after) {
        KeyState state = after.state();

        boolean isHint = after.mark() instanceof Mark.Hint;
        Placement placement = node.kernel().view().orElseThrow().placementOf(key);
        for (Version version : state.live()) {
            Named one = new Named(key, version.dot());
            Map<SimNode, Integer> nodes = holders.computeIfAbsent(one, _ -> new HashMap<>());

            if (isHint) {
                continue;
            }
            nodes.putIfAbsent(node, placement.version());
            if (placement.readers().contains(node.id())
                    && version.sibling().isValue()
                    && purged.getOrDefault(key, List.of()).stream().anyMatch(gone -> replaces(gone, version.dot()))) {
                store.history().violated("a purged key does not come back", one + " at " + node);
            }
            boolean isNoted =
                    after.mark() instanceof Mark.OldTombstones old && old.isAgreed() && !old.equals(before.mark());
            if (isNoted
                    && store.now() > linkedAt + Scheduler.SECONDS
                    && !regions.stores.stream().allMatch(other -> haveAllHeld(other, key, nodes))) {
                store.history().violated("all owners have held a noted tombstone", one + " at " + node);
            }
        }
    }

    static boolean replaces(KeyState state, Dot dot) {
        return dot.actor().equals(Actor.ofRegisters(dot.actor().incarnation()))
                ? state.live().stream().anyMatch(version -> STAMP_ORDER.compare(version.dot(), dot) > 0)
                : state.known().contains(dot) && state.version(dot).isEmpty();
    }

    private static boolean haveAllHeld(SimCluster store, Key key, Map<SimNode, Integer> nodes) {
        return store.rings().stream()
                .map(ring -> ring.placement(ring.partitionOf(key)))
                .anyMatch(placement -> placement.move().isEmpty()
                        && placement.owners().stream()
                                .allMatch(owner -> nodes.getOrDefault(store.node(owner), Integer.MAX_VALUE)
                                        <= placement.version()));
    }

    void acknowledged(SimCluster store, Key key, WriteOutcome.Written written) {
        acknowledged.add(new Acknowledged(store, key, written));
    }

    /** Describes what keeps the stores from being equal, in step, and rid of their deleted keys. */
    List<String> differences(List<Key> keys) {
        List<String> differences = new ArrayList<>();
        for (SimCluster store : regions.stores) {
            differences.addAll(new Convergence(store, keys).differences());
            for (Key key : keys) {
                KeyState first = state(regions.stores.get(0), key);
                if (!state(store, key).live().equals(first.live())) {
                    differences.add(Regions.id(store) + " has " + state(store, key) + " of " + key + ", not " + first);
                }
            }
            Regions.seenBy(store).stream()
                    .filter(link -> link.state() != LinkSeen.State.IN_STEP)
                    .forEach(link -> differences.add(Regions.id(store) + " sees " + link));
        }
        return differences;
    }

    /** Called when all stores are equal. */
    void finish() {
        acknowledged.stream().filter(one -> regions.stores.contains(one.store)).forEach(this::check);
    }

    private void check(Acknowledged one) {
        History history = one.store.history();
        CausalContext seen = one.written.context();
        KeyState last = state(one.store, one.key);
        List<KeyState> ends = new ArrayList<>(purged.getOrDefault(one.key, List.of()));
        ends.add(last);
        for (KnownWrite write : seen.writes()) {
            if (write.identity().equals(one.written.identity())) {
                history.count("checked a write");
                if (ends.stream().noneMatch(end -> end.known().contains(write.dot()) || replaces(end, write.dot()))) {
                    history.violated("no acknowledged write is lost", write + " of " + one.key + " is not in " + last);
                }
            }
        }
        for (Version value : last.values()) {
            if (seen.dots().contains(value.dot()) && !value.sibling().identity().equals(one.written.identity())) {
                history.violated("a replaced value does not come back", value + " of " + one.key);
            }
        }
    }

    static KeyState state(SimCluster store, Key key) {
        return store.owners(key).get(0).disk().durable(Table.RECORDS, key).state();
    }
}
