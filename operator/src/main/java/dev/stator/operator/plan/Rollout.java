package dev.stator.operator.plan;

import dev.stator.operator.plan.RolloutDecision.Done;
import dev.stator.operator.plan.RolloutDecision.Meanwhile;
import dev.stator.operator.plan.RolloutDecision.Replace;
import dev.stator.operator.plan.RolloutDecision.Wait;
import dev.stator.operator.plan.absence.Absences;
import dev.stator.operator.plan.absence.Impairment;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.PoolState;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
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
 * Decides which pods may be replaced now by ones of the newest template, one {@link RestartGroup} at a time. {@link
 * Absences} says which pods may go, as it does for a drain.
 *
 * <ol>
 *   <li>All pods stay while a volume is being deleted that a pod uses, since its data would go with the pod. They also
 *       stay while a StatefulSet might still make an old pod.
 *   <li>A pool's template is proven once one of its pods is ready and not impaired. Until then one pod goes alone, so a
 *       template whose pods do not start costs one node.
 *   <li>Outdated pods that are not ready serve no request, and go first, so that such a template can be corrected. One
 *       that may hold a last copy stays while its host is cordoned, since only that pod holds up the drain.
 *   <li>A group of pods that serve shares no partition with an impaired member, and takes part in no move. Together
 *       with the impaired members it is no larger than any group. The highest ordinal is the first, as with Kubernetes.
 *   <li>If only outdated pods that are silent or cut off are in the way, these are replaced where the budget allows it,
 *       since their template may be the cause.
 * </ol>
 *
 * <p>A store of 20 nodes or more <i>goes on beside</i> a few impaired members and moves, which are the usual state of a
 * thousand pods. There an unready pod would not show whether a template works, so in a pool without proof it goes last.
 * Any other store waits while a member's pod is missing or ending. It replaces pods that serve only when it is whole,
 * its budget is open and its ring is stable. It does not wait for a lost disk while nodes of the first version run,
 * which cannot replace it before they are upgraded.
 */
@ForReleasesWithout(Addition.LISTS_AND_MOVES)
final class Rollout {
    private static final Hold CLOSING =
            Hold.waiting(Reason.BudgetClosed, "the PodDisruptionBudget is being closed for the next group of pods");

    private final Observed seen;
    private final Absences absences;
    private final Map<String, String> templates;
    private final List<NodePod> outdated; // the most urgent first
    private final Set<String> provenPools;

    /** @param templates the hash of the template that each pool's pods should be of */
    Rollout(Observed seen, Absences absences, Map<String, String> templates) {
        this.seen = seen;
        this.absences = absences;
        this.templates = templates;
        this.outdated = seen.pods().values().stream()
                .filter(pod -> templates.containsKey(pod.pool()) && !isUpdated(pod))
                .sorted(Comparator.comparing(NodePod::isReady)
                        .thenComparing(NodePod::pool)
                        .thenComparingInt(pod -> -PoolSizes.ordinalOf(pod.name())))
                .toList();
        this.provenPools = proofs().map(NodePod::pool).collect(Collectors.toSet());
    }

    RolloutDecision decide() {
        if (outdated.isEmpty()) {
            return new Done();
        }
        Optional<Hold> hold = LeavingVolumes.hold(seen).or(this::notInForce);
        if (hold.isPresent()) {
            return new Wait(hold.get(), progress());
        }
        RolloutDecision next = toleratedObstacle().map(this::nextBeside).orElseGet(this::nextOnceWhole);
        return next instanceof Wait && !next.isEvicting() ? unreachable().orElse(next) : next;
    }

    /** Replaces pods that serve only while nothing else is wrong. */
    private RolloutDecision nextOnceWhole() {
        Optional<Hold> missing = missingOrLeaving();
        if (missing.isPresent()) {
            return new Wait(missing.get(), progress());
        }
        List<NodePod> due = due();
        List<NodePod> unready = only(due, pod -> !pod.isReady());
        if (!unready.isEmpty()) {
            return replaceUnready(unready);
        }
        Optional<Hold> disturbance = disturbed();
        if (disturbance.isPresent()) {
            return new Wait(disturbance.get(), progress());
        }
        List<NodePod> group = servingGroup(due);
        if (!group.isEmpty()) {
            return replace(group);
        }
        // In a whole store, one pod may always go. One that is leaving or holds up a drain goes last.
        return replace((due.isEmpty() ? outdated : due).subList(0, 1));
    }

    /** Goes on beside the obstacle of a large store, and waits for it only if no pod may go. */
    private RolloutDecision nextBeside(Hold obstacle) {
        Set<String> poolsOnTrial = absences.impaired().stream()
                .filter(this::mayBeFirstOfTemplate)
                .map(PoolSizes::poolOf)
                .filter(pool -> !provenPools.contains(pool))
                .collect(Collectors.toSet());
        List<NodePod> due = only(due(), pod -> !poolsOnTrial.contains(pod.pool()));
        List<NodePod> unready = only(due, pod -> !pod.isReady());
        List<NodePod> ofProvenPools = only(unready, this::isProven);
        if (!ofProvenPools.isEmpty()) {
            return replaceUnready(ofProvenPools);
        }
        List<NodePod> group = servingGroup(only(due, NodePod::isReady));
        if (!group.isEmpty()) {
            return evictBesideImpaired(group);
        }
        if (!unready.isEmpty()) {
            return replace(unready.subList(0, 1));
        }
        boolean isWorking = proofs().count() >= RestartGroup.podsMax(seen.ring().orElseThrow())
                && poolsOnTrial.isEmpty()
                && areFewBroken(seen, absences);
        return new Wait(obstacle, progress(), isWorking ? Meanwhile.END_TURN : Meanwhile.NOTHING);
    }

    private List<NodePod> due() {
        return only(outdated, pod -> !pod.isLeaving() && !holdsUpDrain(pod));
    }

    private RolloutDecision replaceUnready(List<NodePod> pods) {
        return replace(seen.ring()
                .map(ring -> RestartGroup.of(ring, pods, RestartGroup.podsMax(ring)))
                .orElse(pods.subList(0, 1)));
    }

    private List<NodePod> servingGroup(List<NodePod> pods) {
        return seen.ring()
                .map(ring -> {
                    Set<String> moving = Members.moving(ring);
                    List<NodePod> still = only(pods, pod -> !moving.contains(pod.name()));
                    List<NodePod> first = group(ring, only(still, pod -> !isProven(pod)), 1);
                    int podsMax =
                            RestartGroup.podsMax(ring) - absences.impaired().size();
                    return first.isEmpty() ? group(ring, only(still, this::isProven), podsMax) : first;
                })
                .orElse(List.of());
    }

    private List<NodePod> group(RingState ring, List<NodePod> pods, int podsMax) {
        return RestartGroup.of(ring, pods, names -> absences.mayGoFirst(names, podsMax));
    }

    private RolloutDecision evictBesideImpaired(List<NodePod> group) {
        Optional<Hold> behind = notHeard(seen.ring().orElseThrow(), absences.impaired());
        if (behind.isPresent()) {
            return new Wait(behind.get(), progress());
        }
        return absences.mayGoAtOnce(group.stream().map(NodePod::name).toList())
                ? replace(group)
                : new Wait(CLOSING, progress(), Meanwhile.CLOSE_BUDGET);
    }

    private RolloutDecision replace(List<NodePod> group) {
        return new Replace(group, outdated.size(), progress());
    }

    /** Returns why a large store is not whole, if that does not stop its rollout. */
    private Optional<Hold> toleratedObstacle() {
        return areFewImpaired(seen, absences)
                        && seen.reports().values().stream().noneMatch(NodeReport::isOfFirstVersion)
                ? absences.hold().or(() -> seen.ring().flatMap(Rollout::moving))
                : Optional.empty();
    }

    /** Returns whether the store is large, few of its members are impaired, and none of these merely restarts. */
    static boolean areFewBroken(Observed seen, Absences absences) {
        return areFewImpaired(seen, absences)
                && absences.impaired().stream()
                        .allMatch(node -> Optional.ofNullable(seen.pods().get(node))
                                .filter(pod -> !pod.isRestarting()
                                        && !seen.budget().evicted().contains(node))
                                .isPresent());
    }

    private static boolean areFewImpaired(Observed seen, Absences absences) {
        return seen.ring()
                .filter(ring ->
                        RestartGroup.mayBeginBeside(ring, absences.impaired().size()))
                .isPresent();
    }

    /** Returns whether the member's pod is, or will soon be, one of the newest template that has a host to start on. */
    private boolean mayBeFirstOfTemplate(String node) {
        NodePod pod = seen.pods().get(node);
        boolean isHostAway =
                seen.hosts().down().contains(node) || seen.hosts().ofVolumes().containsKey(node);
        return pod == null
                || !isHostAway && (pod.isLeaving() || seen.budget().evicted().contains(node) || isUpdated(pod));
    }

    /** Returns a pod that may be evicted, if all impaired members are ready, outdated, and silent or cut off. */
    private Optional<RolloutDecision> unreachable() {
        Set<String> names = new HashSet<>(absences.with(Impairment.SILENT));
        names.addAll(absences.with(Impairment.CUT_OFF));
        List<NodePod> pods =
                outdated.stream().filter(pod -> names.contains(pod.name())).toList();
        if (pods.isEmpty() || pods.size() < absences.impaired().size()) {
            return Optional.empty();
        }
        Set<String> exempt = absences.budget().exempt();
        return pods.stream()
                .filter(pod -> exempt.contains(pod.name()))
                .findFirst()
                .map(pod -> replace(List.of(pod)));
    }

    private boolean holdsUpDrain(NodePod pod) {
        return seen.hosts().cordoned().contains(pod.name()) && absences.mayHoldLastCopy(pod.name());
    }

    private boolean isProven(NodePod pod) {
        return provenPools.contains(pod.pool());
    }

    /** Returns the pods that show that the newest templates work. */
    private Stream<NodePod> proofs() {
        return updated().filter(pod -> !absences.impaired().contains(pod.name()));
    }

    private Stream<NodePod> updated() {
        return seen.pods().values().stream().filter(pod -> pod.isReady() && isUpdated(pod));
    }

    private boolean isUpdated(NodePod pod) {
        return pod.templateHash().equals(templates.get(pod.pool()));
    }

    private String progress() {
        long done = updated().count();
        int all = seen.pools().entrySet().stream()
                .filter(pool -> templates.containsKey(pool.getKey()))
                .mapToInt(pool -> pool.getValue().replicas())
                .sum();
        return done + " of " + all + " pods";
    }

    private Optional<Hold> notInForce() {
        for (Map.Entry<String, String> pool : templates.entrySet()) {
            PoolState state = seen.pools().get(pool.getKey());
            if (state == null && isWithoutPods(pool.getKey())) {
                continue; // a pool that comes before pools can come
            }
            if (state == null || !state.isHeeded() || !state.templateHash().equals(pool.getValue())) {
                return Optional.of(Hold.waiting(
                        Reason.TemplateNotInForce,
                        "the StatefulSet of pool " + pool.getKey()
                                + " does not create pods from the newest template yet"));
            }
        }
        return Optional.empty();
    }

    private Optional<Hold> missingOrLeaving() {
        for (Map.Entry<String, PoolState> pool : seen.pools().entrySet()) {
            PoolState state = pool.getValue();
            long pods = seen.pods().values().stream()
                    .filter(pod -> pod.pool().equals(pool.getKey()))
                    .count();
            if (templates.containsKey(pool.getKey()) && pods < state.replicas() && lacksMember(pool.getKey())) {
                return Optional.of(Hold.waiting(
                        Reason.PodMissing,
                        "pool " + pool.getKey() + " has " + pods + " of " + state.replicas() + " pods"));
            }
        }
        return seen.pods().values().stream()
                .filter(NodePod::isLeaving)
                .findFirst()
                .map(pod -> Hold.waiting(Reason.PodLeaving, "pod " + pod.name() + " has not exited yet"));
    }

    private boolean lacksMember(String pool) {
        return seen.ring().isEmpty()
                || Members.names(seen.ring().get()).stream()
                        .anyMatch(name -> PoolSizes.poolOf(name).equals(pool)
                                && !seen.pods().containsKey(name));
    }

    private boolean isWithoutPods(String pool) {
        return seen.pods().values().stream().noneMatch(pod -> pod.pool().equals(pool));
    }

    /** Returns what forbids replacing a pod that serves. */
    private Optional<Hold> disturbed() {
        List<String> lost = seen.ring()
                .filter(ring -> seen.reports().values().stream().anyMatch(NodeReport::isOfFirstVersion))
                .map(ring -> Members.lostDisks(seen, ring))
                .orElse(List.of());
        Optional<Hold> hold = absences.holdExcept(lost).or(() -> seen.ring().flatMap(ring -> changing(ring, lost)));
        boolean isOpen = seen.budget().budget().isOpen() && seen.budget().isHeeded();
        return hold.isPresent() || isOpen || !lost.isEmpty()
                ? hold
                : Optional.of(Hold.waiting(Reason.BudgetClosed, "the PodDisruptionBudget allows no eviction yet"));
    }

    private Optional<Hold> changing(RingState ring, List<String> lost) {
        return moving(ring).or(() -> notHeard(ring, lost));
    }

    private static Optional<Hold> moving(RingState ring) {
        return ring.placements().stream().anyMatch(placement -> placement.phase() != Placement.Phase.STABLE)
                ? Optional.of(Hold.waiting(Reason.RingMoving, "partitions are moving between nodes"))
                : Optional.empty();
    }

    /** @param tolerated members that need not report the ring */
    private Optional<Hold> notHeard(RingState ring, Collection<String> tolerated) {
        Set<String> members = Members.names(ring);
        return seen.reports().entrySet().stream()
                .filter(node -> members.contains(node.getKey()) && !tolerated.contains(node.getKey()))
                .filter(node -> !node.getValue().ringHash().equals(ring.hash().toString()))
                .findFirst()
                .map(node -> Hold.waiting(
                        Reason.RingNotHeard, "node " + node.getKey() + " does not report the current ring"));
    }

    private static List<NodePod> only(List<NodePod> pods, Predicate<NodePod> isWanted) {
        return pods.stream().filter(isWanted).toList();
    }
}
