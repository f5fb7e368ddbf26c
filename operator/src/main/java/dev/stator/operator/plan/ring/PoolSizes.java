package dev.stator.operator.plan.ring;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.Member;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides how many nodes each pool has now. A pool grows at once to the size in the resource, and all new nodes start
 * together. A pool shrinks once the members at its end have LEFT the ring: before that they hold data. The same holds
 * for a pool that the resource no longer names.
 */
public final class PoolSizes {
    private PoolSizes() {}

    /**
     * Returns the replicas by pool. While it is not certain which ring is in force, no pool shrinks: a node that does
     * not answer may hold a newer one.
     */
    public static SortedMap<String, Integer> of(KeyValueStore store, Observed seen) {
        Optional<RingState> ring = seen.knownRing();
        SortedMap<String, Integer> sizes = of(store, ring);
        boolean isCertain = ring.isPresent()
                ? !seen.highestEpoch().isAfter(ring.get().epoch())
                : seen.reports().keySet().containsAll(seen.pods().keySet())
                        && seen.highestEpoch().equals(RingEpoch.NONE);
        seen.pools().forEach((pool, state) -> sizes.merge(pool, isCertain ? 0 : state.replicas(), Math::max));
        return sizes;
    }

    /** Returns the replicas by pool: as many as the resource asks for, and enough to keep all members. */
    public static SortedMap<String, Integer> of(KeyValueStore store, Optional<RingState> ring) {
        SortedMap<String, Integer> sizes = new TreeMap<>();
        store.getSpec().nodePools().forEach(pool -> sizes.put(pool.name(), pool.replicas()));
        ring.ifPresent(known -> known.members().values().stream()
                .filter(member -> member.state() != Member.State.LEFT)
                .forEach(member -> sizes.merge(poolOf(member.name()), ordinalOf(member.name()) + 1, Math::max)));
        return sizes;
    }

    /** Returns the pools that the resource no longer names, and that have neither members nor pods. */
    public static Set<String> empty(KeyValueStore store, Observed seen, Map<String, Integer> sizes) {
        Set<String> empty = new TreeSet<>();
        seen.pools().forEach((pool, state) -> {
            boolean isNamed = store.getSpec().nodePools().stream()
                    .anyMatch(wanted -> wanted.name().equals(pool));
            boolean hasPods =
                    seen.pods().values().stream().anyMatch(pod -> pod.pool().equals(pool));
            if (!isNamed && !hasPods && state.replicas() == 0 && sizes.getOrDefault(pool, 0) == 0) {
                empty.add(pool);
            }
        });
        return empty;
    }

    /** Returns what to do if the ring has members in a pool that neither the resource nor a StatefulSet describes. */
    public static Optional<Hold> missing(KeyValueStore store, Observed seen, SortedMap<String, Integer> sizes) {
        SortedMap<String, Integer> missing = new TreeMap<>(sizes);
        store.getSpec().nodePools().forEach(pool -> missing.remove(pool.name()));
        missing.keySet().removeAll(seen.pools().keySet());
        return missing.entrySet().stream()
                .findFirst()
                .map(pool -> Hold.stuck(
                        Reason.PoolMissing,
                        "the ring has members in pool " + pool.getKey()
                                + ", which has no StatefulSet: add that pool with " + pool.getValue()
                                + " replicas to spec.nodePools, so that its nodes start on their retained volumes"));
    }

    /** The pool in a node's name {@code <store>-<pool>-<ordinal>}. */
    public static String poolOf(String node) {
        String withoutOrdinal = node.substring(0, node.lastIndexOf('-'));
        return withoutOrdinal.substring(withoutOrdinal.lastIndexOf('-') + 1);
    }

    public static int ordinalOf(String node) {
        return Integer.parseInt(node.substring(node.lastIndexOf('-') + 1));
    }
}
