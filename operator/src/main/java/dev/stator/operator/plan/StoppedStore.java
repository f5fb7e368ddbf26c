package dev.stator.operator.plan;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.plan.model.ConditionType;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.ring.PoolSizes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides what {@code spec.stopped} means for a store. All pods end at the same time: if they ended one after the
 * other, the last nodes would keep writes for those that are gone. Volumes, certificates and the ring stay, and the
 * ring does not change.
 */
public final class StoppedStore {

    /** The reasons of conditions while a store stops, is stopped or starts again. None of them is a fault. */
    public static final Set<Reason> REASONS = Set.of(Reason.Stopping, Reason.Stopped, Reason.Starting);

    /** A node that is not ready this long after the start counts as missing. */
    private static final Duration START_MAX = Duration.ofMinutes(5);

    private StoppedStore() {}

    /** Returns whether the store should have no pods. While it is paused, it keeps the pods that it has. */
    static boolean isStopped(KeyValueStore store, Observed seen) {
        return store.getSpec().stopped()
                && (!store.getSpec().paused() || seen.pods().isEmpty());
    }

    /** Returns no replicas for each pool. A pod whose volume is being deleted stays: the data would go with it. */
    static SortedMap<String, Integer> sizes(KeyValueStore store, Observed seen) {
        SortedMap<String, Integer> sizes = new TreeMap<>();
        store.getSpec().nodePools().stream().map(NodePool::name).forEach(pool -> sizes.put(pool, 0));
        seen.pools().keySet().forEach(pool -> sizes.put(pool, 0));
        LeavingVolumes.nodes(seen)
                .forEach(node -> sizes.merge(PoolSizes.poolOf(node), PoolSizes.ordinalOf(node) + 1, Math::max));
        return sizes;
    }

    /**
     * Returns what the store is doing, with one of {@link #REASONS}; empty for a store that runs.
     *
     * @param notReady says which nodes are not ready, if there are any
     */
    public static Optional<Hold> phase(KeyValueStore store, Observed seen, Optional<String> notReady, Instant now) {
        if (!isStopped(store, seen)) {
            return notReady.filter(nodes -> seen.ring().isPresent() && hasJustStarted(store, now))
                    .map(nodes -> Hold.waiting(Reason.Starting, "the store is starting: " + nodes));
        }
        int pods = seen.pods().size();
        return Optional.of(
                pods == 0
                        ? Hold.waiting(
                                Reason.Stopped,
                                "spec.stopped is true: no node runs; volumes, certificates and the ring are kept")
                        : Hold.waiting(
                                Reason.Stopping,
                                "spec.stopped is true: " + pods + (pods == 1 ? " pod has" : " pods have")
                                        + " not exited yet"));
    }

    private static boolean hasJustStarted(KeyValueStore store, Instant now) {
        Optional<KeyValueStoreStatus> before = Optional.ofNullable(store.getStatus());
        boolean wasStopped = before.map(KeyValueStoreStatus::conditions)
                .flatMap(conditions -> ConditionValue.find(conditions, ConditionType.Ready))
                .filter(ready -> Reason.Stopping.isOf(ready) || Reason.Stopped.isOf(ready))
                .isPresent();
        return wasStopped
                || before.map(KeyValueStoreStatus::operation)
                        .filter(operation -> Reason.Starting.name().equals(operation.phase()))
                        .map(KeyValueStoreStatus.Operation::startedAt)
                        .filter(since -> now.isBefore(Instant.parse(since).plus(START_MAX)))
                        .isPresent();
    }
}
