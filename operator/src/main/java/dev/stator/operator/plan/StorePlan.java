package dev.stator.operator.plan;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.absence.Absences;
import dev.stator.operator.plan.absence.LostDisks;
import dev.stator.operator.plan.model.Budget;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.ring.ForcedRemoval;
import dev.stator.operator.plan.ring.PlanApproval;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.operator.plan.ring.RingDecision;
import dev.stator.operator.plan.ring.RollbackDecision;
import java.time.Instant;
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
        VolumeGrowth growth,
        Absences absences,
        LostDisks lostDisks) {

    public static StorePlan decide(
            KeyValueStore store,
            Observed seen,
            RingDecision.EndpointOf endpoints,
            Map<String, String> templates,
            Instant now) {
        if (StoppedStore.isStopped(store, seen)) {
            // It keeps its pools and its ring. Requests in annotations wait until it runs again.
            return idle(store, seen, StoppedStore.sizes(store, seen), new RingDecision.Settled())
                    .with(VolumeGrowth.decide(store, seen));
        }
        SortedMap<String, Integer> sizes = PoolSizes.of(store, seen);
        RingDecision ring = RingDecision.decide(store, seen, endpoints);
        Absences absences = new Absences(
                store,
                seen,
                ring instanceof RingDecision.Publish publish ? Optional.of(publish.ring()) : Optional.empty());
        return new StorePlan(
                PoolSizes.missing(store, seen, sizes),
                sizes,
                PoolSizes.empty(store, seen, sizes),
                ring,
                new Rollout(seen, absences, templates).decide(),
                RollbackDecision.decide(store, seen),
                ForcedRemoval.of(store, seen.ring()),
                PlanApproval.of(store, seen),
                VolumeGrowth.decide(store, seen),
                absences,
                LostDisks.decide(store.getSpec(), seen, absences, now));
    }

    /** The operator may change nothing. */
    public static StorePlan refused(KeyValueStore store, Observed seen, Hold hold) {
        return idle(store, seen, PoolSizes.of(store, Optional.empty()), new RingDecision.Wait(hold))
                .refusedBy(hold);
    }

    private static StorePlan idle(
            KeyValueStore store, Observed seen, SortedMap<String, Integer> sizes, RingDecision ring) {
        return new StorePlan(
                Optional.empty(),
                sizes,
                Set.of(),
                ring,
                new RolloutDecision.Done(),
                new RollbackDecision.None(),
                ForcedRemoval.of(store, Optional.empty()),
                PlanApproval.none(),
                VolumeGrowth.NONE,
                new Absences(store, seen, Optional.empty()),
                LostDisks.NONE);
    }

    /** Returns the same plan after the API server refused a write. */
    public StorePlan denied(String message) {
        return refusedBy(Hold.stuck(Reason.RefusedByKubernetes, message));
    }

    private StorePlan refusedBy(Hold hold) {
        return with(Optional.of(hold), rollout, growth);
    }

    /** Returns the same plan after the operator has asked for larger volumes. */
    public StorePlan with(VolumeGrowth asked) {
        return with(refused, rollout, asked);
    }

    /** Returns the same plan with another decision about pods. */
    public StorePlan with(RolloutDecision other) {
        return with(refused, other, growth);
    }

    private StorePlan with(Optional<Hold> hold, RolloutDecision pods, VolumeGrowth volumes) {
        return new StorePlan(
                hold, sizes, emptyPools, ring, pods, rollback, removal, approval, volumes, absences, lostDisks);
    }

    /**
     * Returns the same plan after a refused eviction, with one pod to replace at most: a group that cannot be evicted
     * would block all drains. So would one pod of a store that is not whole, whose rollout therefore pauses.
     *
     * @param isRecent whether that pause still lasts
     */
    public StorePlan afterRefusedEviction(boolean isRecent) {
        if (isRecent && rollout.isEvicting() && absences.hold().isPresent()) {
            return with(rollout.kept());
        }
        return rollout instanceof RolloutDecision.Replace replace ? with(replace.alone()) : this;
    }

    /** Returns whether the newest template has shown that it works, and no pod of the store is being replaced. */
    public boolean endsUpgradeTurn(Observed seen) {
        return rollout instanceof RolloutDecision.Done
                        && (seen.areMembersReady() || Rollout.areFewBroken(seen, absences))
                || rollout.does(RolloutDecision.Meanwhile.END_TURN);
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
     * Returns which pods may be evicted. None may while a volume is being deleted, since its data would go with its
     * pod. While a rolling restart needs more than an open budget allows, only its pods may.
     */
    public Budget budget(Observed seen) {
        if (seen.pods().values().stream().anyMatch(pod -> !seen.pools().containsKey(pod.pool()))) {
            return absences.closedForAll();
        }
        if (!LeavingVolumes.nodes(seen).isEmpty()) {
            return absences.closedExcept(Set.of());
        }
        if (rollout.does(RolloutDecision.Meanwhile.CLOSE_BUDGET)) {
            return absences.budgetFor(List.of());
        }
        if (rollout instanceof RolloutDecision.Replace replace
                && replace.areServing()
                && (replace.pods().size() > 1 || absences.hold().isPresent())) {
            return absences.budgetFor(replace.pods().stream().map(NodePod::name).toList());
        }
        return absences.budget();
    }

    /**
     * Returns whether the store has a budget. Some upgrades of Kubernetes do not begin beside a closed one, so a
     * stopped store has none, unless it must record which nodes hold hints.
     */
    public boolean needsBudget(KeyValueStore store, Observed seen) {
        return !store.getSpec().stopped()
                || !seen.pods().isEmpty()
                || !budget(seen).hintHolders().isEmpty();
    }

    /** Returns what a person has to do, the most urgent first. */
    public Optional<Hold> stuck() {
        return refused.or(ring::stuck);
    }
}
