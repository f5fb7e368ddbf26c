package dev.stator.operator.plan;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.ring.ForcedRemoval;
import dev.stator.operator.plan.ring.PlanApproval;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.operator.plan.ring.RingDecision;
import dev.stator.operator.plan.ring.RollbackDecision;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * All decisions about one store at one moment, as a pure function of the resource and the {@link Observed} state. Each
 * {@code ReconcilePass} calls {@link #decide} and carries out the result. Moves begin in {@link RingDecision}.
 *
 * @param refused the reason why the operator may change nothing, or could not
 * @param sizes nodes per pool
 * @param emptyPools pools whose StatefulSets are no longer needed
 */
public record StorePlan(
        Optional<Hold> refused,
        SortedMap<String, Integer> sizes,
        Set<String> emptyPools,
        RingDecision ring,
        RolloutDecision rollout,
        RollbackDecision rollback,
        ForcedRemoval removal,
        PlanApproval approval,
        VolumeGrowth growth) {

    public static StorePlan decide(
            KeyValueStore store, Observed seen, RingDecision.EndpointOf endpoints, Map<String, String> templates) {
        if (StoppedStore.isStopped(store, seen)) {
            // It keeps its pools and its ring. Requests in annotations wait until it runs again.
            return idle(store, StoppedStore.sizes(store, seen), new RingDecision.Settled())
                    .with(VolumeGrowth.decide(store, seen));
        }
        SortedMap<String, Integer> sizes = PoolSizes.of(store, seen);
        return new StorePlan(
                Optional.empty(),
                sizes,
                PoolSizes.empty(store, seen, sizes),
                RingDecision.decide(store, seen, endpoints),
                RolloutDecision.decide(seen, templates),
                RollbackDecision.decide(store, seen),
                ForcedRemoval.of(store, seen.ring()),
                PlanApproval.of(store, seen),
                VolumeGrowth.decide(store, seen));
    }

    /** The operator may change nothing. */
    public static StorePlan refused(KeyValueStore store, Hold hold) {
        return idle(store, PoolSizes.of(store, Optional.empty()), new RingDecision.Wait(hold))
                .refusedBy(hold);
    }

    private static StorePlan idle(KeyValueStore store, SortedMap<String, Integer> sizes, RingDecision ring) {
        return new StorePlan(
                Optional.empty(),
                sizes,
                Set.of(),
                ring,
                new RolloutDecision.Done(),
                new RollbackDecision.None(),
                ForcedRemoval.of(store, Optional.empty()),
                PlanApproval.none(),
                VolumeGrowth.NONE);
    }

    /** Returns the same plan after the API server refused a write. */
    public StorePlan denied(String message) {
        return refusedBy(Hold.stuck("RefusedByKubernetes", message));
    }

    private StorePlan refusedBy(Hold hold) {
        return new StorePlan(Optional.of(hold), sizes, emptyPools, ring, rollout, rollback, removal, approval, growth);
    }

    /** Returns the same plan after the operator has asked for larger volumes. */
    public StorePlan with(VolumeGrowth asked) {
        return new StorePlan(refused, sizes, emptyPools, ring, rollout, rollback, removal, approval, asked);
    }

    /** Returns the same plan with another decision about pods. */
    public StorePlan with(RolloutDecision other) {
        return new StorePlan(refused, sizes, emptyPools, ring, other, rollback, removal, approval, growth);
    }

    /** Returns the same plan with one pod to replace at most. A group that cannot be evicted would block all drains. */
    public StorePlan withoutGroup() {
        return rollout instanceof RolloutDecision.Replace replace ? with(replace.alone()) : this;
    }

    /** Whether there is nothing to do until the resource or the cluster changes. */
    public boolean isAtRest() {
        return refused.isEmpty()
                && ring instanceof RingDecision.Settled
                && rollout instanceof RolloutDecision.Done
                && rollback instanceof RollbackDecision.None
                && emptyPools.isEmpty()
                && growth.isAtRest();
    }

    /**
     * Returns how many pods may be missing when a pod is evicted: one, and those that have not joined the ring, since
     * they are not ready before they have. None while a volume is being deleted, since its data would go with its pod.
     * While several pods are replaced, none but these.
     */
    public int evictionsMax(Observed seen) {
        if (!LeavingVolumes.nodes(seen).isEmpty() || !replacedTogether().isEmpty()) {
            return 0;
        }
        Optional<RingState> next =
                ring instanceof RingDecision.Publish publish ? Optional.of(publish.ring()) : seen.ring();
        int nodes = sizes.values().stream().mapToInt(Integer::intValue).sum();
        return 1
                + next.map(known -> Math.max(0, nodes - Members.names(known).size()))
                        .orElse(0);
    }

    /** Returns the names of the pods that are replaced now, if there are several. */
    public List<String> replacedTogether() {
        return rollout instanceof RolloutDecision.Replace replace ? replace.together() : List.of();
    }

    /** Returns what a person has to do, the most urgent first. */
    public Optional<Hold> stuck() {
        return refused.or(ring::stuck);
    }
}
