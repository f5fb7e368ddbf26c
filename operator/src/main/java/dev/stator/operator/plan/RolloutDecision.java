package dev.stator.operator.plan;

import dev.stator.operator.plan.absence.Absences;
import dev.stator.operator.plan.absence.Impairment;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.PoolState;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which pods may be replaced now by ones of the newest template. One group at a time ({@link RestartGroup}), of
 * one pod in a store of fewer than 20 nodes:
 *
 * <ol>
 *   <li>While a volume is being deleted that a pod uses, every pod stays: that data would go with its pod.
 *   <li>A StatefulSet whose controller has not seen its newest version might make an old pod again: wait.
 *   <li>While a pod is ending, or the pod of a member of the ring is missing: wait.
 *   <li>Outdated pods that are not ready serve no request. They are replaced first, whatever state the others are in,
 *       so that a template whose pods do not start can be corrected. One that may hold a last copy stays while its host
 *       is cordoned, since only that pod holds up the drain.
 *   <li>Other outdated pods are replaced only when {@link Absences} finds the store whole and its budget is open, the
 *       ring is stable, and every member reports that ring. The highest ordinal is the first, as with Kubernetes.
 *   <li>If only outdated pods that are silent or cut off are in the way, these are replaced where the budget allows it,
 *       since their template may be the cause.
 *   <li>The first pod of a pool goes alone, so a template whose pods do not start costs one node.
 *   <li>Nodes that are not in the ring hold no data, so the others do not wait for them. Nor do they wait for a lost
 *       disk while nodes of the first version run: these cannot replace it before they are upgraded.
 * </ol>
 *
 * <p>A store of 20 nodes or more does not wait for a few impaired members: see {@link ImpairedRollout}.
 */
public sealed interface RolloutDecision {
    /** All pods are of the newest template. */
    record Done() implements RolloutDecision {}

    /**
     * These pods are replaced together.
     *
     * @param left the number of outdated pods, these included
     * @param progress how many pods are done, in words
     */
    record Replace(List<NodePod> pods, int left, String progress) implements RolloutDecision {
        /** Returns the replacement of the first pod only. */
        Replace alone() {
            return new Replace(pods.subList(0, 1), left, progress);
        }

        /** Returns the replacement of the pods with these names. */
        public Replace only(Set<String> names) {
            return new Replace(
                    pods.stream().filter(pod -> names.contains(pod.name())).toList(), left, progress);
        }

        /** Returns whether the pods are ready. Otherwise none of them is. */
        public boolean areServing() {
            return pods.get(0).isReady();
        }
    }

    /** @param progress how many pods are done, in words */
    record Wait(Hold hold, String progress, Meanwhile meanwhile) implements RolloutDecision {
        public Wait(Hold hold, String progress) {
            this(hold, progress, Meanwhile.NOTHING);
        }
    }

    /** What the operator does while a rollout waits. */
    enum Meanwhile {
        NOTHING,
        /** The budget exempts no member for one pass, so that the next one sees all evictions that it has allowed. */
        CLOSE_BUDGET,
        /** The template works on many pods, so the next store may be upgraded. */
        END_TURN
    }

    /** The pods are as the resource asks. Those of the newer operator version replace them later. */
    record Later(Hold hold) implements RolloutDecision {}

    /** Returns whether the rollout evicts pods that serve, or closes the budget in order to do that. */
    default boolean isEvicting() {
        return this instanceof Replace replace && replace.areServing() || does(Meanwhile.CLOSE_BUDGET);
    }

    default boolean does(Meanwhile step) {
        return this instanceof Wait wait && wait.meanwhile() == step;
    }

    /** Returns the wait that takes the place of a decision that {@link #isEvicting}, if evictions are refused. */
    default Wait kept() {
        Hold hold = Hold.waiting(
                "KeptByDisruptionBudget",
                "a PodDisruptionBudget or a webhook blocks the eviction of a pod, for example because another pod is"
                        + " missing");
        return new Wait(hold, this instanceof Replace replace ? replace.progress() : ((Wait) this).progress());
    }

    /** Returns what is left to do, as a sentence; empty if all pods are of the newest template. */
    default Optional<String> unfinished() {
        if (this instanceof Replace replace) {
            return Optional.of(replace.left() + " pods still have an older template");
        }
        return heldBy().map(hold -> "waiting: " + hold.message());
    }

    /** Returns what the decision waits for. */
    default Optional<Hold> heldBy() {
        if (this instanceof Wait wait) {
            return Optional.of(wait.hold());
        }
        return this instanceof Later later ? Optional.of(later.hold()) : Optional.empty();
    }

    /** @param templates the hash of the template that each pool's pods should be of */
    static RolloutDecision decide(Observed seen, Absences absences, Map<String, String> templates) {
        List<NodePod> outdated = new ArrayList<>();
        for (NodePod pod : seen.pods().values()) {
            String wanted = templates.get(pod.pool());
            if (wanted != null && !wanted.equals(pod.templateHash())) {
                outdated.add(pod);
            }
        }
        if (outdated.isEmpty()) {
            return new Done();
        }
        outdated.sort(Comparator.comparing(NodePod::isReady)
                .thenComparing(NodePod::pool)
                .thenComparing(pod -> -PoolSizes.ordinalOf(pod.name())));
        Predicate<NodePod> holdsUpDrain =
                pod -> seen.hosts().cordoned().contains(pod.name()) && absences.mayHoldLastCopy(pod.name());
        NodePod next =
                outdated.stream().filter(holdsUpDrain.negate()).findFirst().orElse(outdated.get(0));
        String progress = progress(seen, templates);
        Optional<Hold> hold = LeavingVolumes.hold(seen).or(() -> notInForce(seen, templates));
        Optional<RolloutDecision> unreachable = hold.isPresent()
                ? Optional.empty()
                : unreachable(outdated, absences).map(pod -> new Replace(List.of(pod), outdated.size(), progress));
        if (hold.isEmpty() && ImpairedRollout.applies(seen, absences)) {
            List<NodePod> movable =
                    outdated.stream().filter(holdsUpDrain.negate()).toList();
            RolloutDecision beside =
                    new ImpairedRollout(seen, absences, templates, progress, outdated.size()).decide(movable);
            return beside instanceof Wait && !beside.isEvicting() ? unreachable.orElse(beside) : beside;
        }
        hold = hold.or(() -> missingOrLeaving(seen, templates));
        if (hold.isEmpty() && (next.isReady() || holdsUpDrain.test(next))) {
            hold = disturbed(seen, absences);
        }
        if (hold.isPresent()) {
            return unreachable.orElse(new Wait(hold.get(), progress));
        }
        Set<String> provenPools = updated(seen, templates).map(NodePod::pool).collect(Collectors.toSet());
        List<NodePod> alike = outdated.stream()
                .filter(pod -> pod.isReady() == next.isReady() && !holdsUpDrain.test(pod))
                .filter(pod -> !pod.isReady() || provenPools.contains(pod.pool()))
                .toList();
        List<NodePod> group = seen.ring()
                .filter(ring -> alike.contains(next))
                .map(ring -> RestartGroup.of(ring, alike, RestartGroup.podsMax(ring)))
                .orElse(List.of(next));
        return new Replace(group, outdated.size(), progress);
    }

    /** Returns a pod that may be evicted, if all impaired members are ready, outdated, and silent or cut off. */
    private static Optional<NodePod> unreachable(List<NodePod> outdated, Absences absences) {
        Set<String> names = new HashSet<>(absences.with(Impairment.SILENT));
        names.addAll(absences.with(Impairment.CUT_OFF));
        List<NodePod> pods =
                outdated.stream().filter(pod -> names.contains(pod.name())).toList();
        if (pods.isEmpty() || pods.size() < absences.impaired().size()) {
            return Optional.empty();
        }
        Set<String> exempt = absences.budget().exempt();
        return pods.stream().filter(pod -> exempt.contains(pod.name())).findFirst();
    }

    /** Returns the ready pods of the newest templates. */
    static Stream<NodePod> updated(Observed seen, Map<String, String> templates) {
        return seen.pods().values().stream()
                .filter(pod -> pod.isReady() && pod.templateHash().equals(templates.get(pod.pool())));
    }

    private static String progress(Observed seen, Map<String, String> templates) {
        long done = updated(seen, templates).count();
        int all = seen.pools().entrySet().stream()
                .filter(pool -> templates.containsKey(pool.getKey()))
                .mapToInt(pool -> pool.getValue().replicas())
                .sum();
        return done + " of " + all + " pods";
    }

    private static Optional<Hold> notInForce(Observed seen, Map<String, String> templates) {
        for (Map.Entry<String, String> pool : templates.entrySet()) {
            PoolState state = seen.pools().get(pool.getKey());
            if (state == null && isWithoutPods(seen, pool.getKey())) {
                continue; // a pool that comes before pools can come
            }
            if (state == null || !state.isHeeded() || !state.templateHash().equals(pool.getValue())) {
                return Optional.of(Hold.waiting(
                        "TemplateNotInForce",
                        "the StatefulSet of pool " + pool.getKey()
                                + " does not create pods from the newest template yet"));
            }
        }
        return Optional.empty();
    }

    private static Optional<Hold> missingOrLeaving(Observed seen, Map<String, String> templates) {
        for (Map.Entry<String, PoolState> pool : seen.pools().entrySet()) {
            PoolState state = pool.getValue();
            long pods = seen.pods().values().stream()
                    .filter(pod -> pod.pool().equals(pool.getKey()))
                    .count();
            if (templates.containsKey(pool.getKey()) && pods < state.replicas() && lacksMember(seen, pool.getKey())) {
                return Optional.of(Hold.waiting(
                        "PodMissing", "pool " + pool.getKey() + " has " + pods + " of " + state.replicas() + " pods"));
            }
        }
        return seen.pods().values().stream()
                .filter(NodePod::isLeaving)
                .findFirst()
                .map(pod -> Hold.waiting("PodLeaving", "pod " + pod.name() + " has not exited yet"));
    }

    private static boolean lacksMember(Observed seen, String pool) {
        return seen.ring().isEmpty()
                || Members.names(seen.ring().get()).stream()
                        .anyMatch(name -> PoolSizes.poolOf(name).equals(pool)
                                && !seen.pods().containsKey(name));
    }

    private static boolean isWithoutPods(Observed seen, String pool) {
        return seen.pods().values().stream().noneMatch(pod -> pod.pool().equals(pool));
    }

    /** Returns what forbids replacing a pod that serves. */
    private static Optional<Hold> disturbed(Observed seen, Absences absences) {
        List<String> lost = seen.ring()
                .filter(ring -> seen.reports().values().stream().anyMatch(NodeReport::isOfFirstVersion))
                .map(ring -> Members.lostDisks(seen, ring))
                .orElse(List.of());
        Optional<Hold> hold =
                absences.holdExcept(lost).or(() -> seen.ring().flatMap(ring -> changing(seen, ring, lost)));
        boolean isOpen = seen.budget().budget().isOpen() && seen.budget().isHeeded();
        return hold.isPresent() || isOpen || !lost.isEmpty()
                ? hold
                : Optional.of(Hold.waiting("BudgetClosed", "the PodDisruptionBudget allows no eviction yet"));
    }

    private static Optional<Hold> changing(Observed seen, RingState ring, List<String> lost) {
        return moving(ring).or(() -> notHeard(seen, ring, lost));
    }

    static Optional<Hold> moving(RingState ring) {
        return ring.placements().stream().anyMatch(placement -> placement.phase() != Placement.Phase.STABLE)
                ? Optional.of(Hold.waiting("RingMoving", "partitions are moving between nodes"))
                : Optional.empty();
    }

    /** @param tolerated members that need not report the ring */
    static Optional<Hold> notHeard(Observed seen, RingState ring, Collection<String> tolerated) {
        Set<String> members = Members.names(ring);
        return seen.reports().entrySet().stream()
                .filter(node -> members.contains(node.getKey()) && !tolerated.contains(node.getKey()))
                .filter(node -> !node.getValue().ringHash().equals(ring.hash().toString()))
                .findFirst()
                .map(node ->
                        Hold.waiting("RingNotHeard", "node " + node.getKey() + " does not report the current ring"));
    }
}
