package dev.stator.operator.plan;

import dev.stator.operator.plan.RolloutDecision.Meanwhile;
import dev.stator.operator.plan.RolloutDecision.Replace;
import dev.stator.operator.plan.RolloutDecision.Wait;
import dev.stator.operator.plan.absence.Absences;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Continues the rollout of a large store while a few members are impaired or partitions move, which is the usual state
 * of a thousand pods. {@link Absences} decides which pods may go, as it does for a drain.
 *
 * <ol>
 *   <li>A pool's template is proven once one of its pods is ready and not impaired. Outdated pods of such a pool that
 *       are not ready are replaced first.
 *   <li>In any other pool, one pod that serves goes alone, and the pool waits for it. An unready pod would not show
 *       whether the template works, so it goes first only if no other pod may.
 *   <li>The next group has pods that share no partition with an impaired member, and take part in no move. Together
 *       with the impaired members it is no larger than any {@link RestartGroup}.
 * </ol>
 *
 * @param left the number of outdated pods
 */
record ImpairedRollout(Observed seen, Absences absences, Map<String, String> templates, String progress, int left) {
    private static final Hold CLOSING =
            Hold.waiting("BudgetClosed", "the PodDisruptionBudget is being closed for the next group of pods");

    static boolean applies(Observed seen, Absences absences) {
        return areFew(seen, absences)
                && seen.reports().values().stream().noneMatch(NodeReport::isOfFirstVersion)
                && obstacle(seen, absences).isPresent();
    }

    /** Returns whether the store is large, few of its members are impaired, and none of these merely restarts. */
    static boolean areFewBroken(Observed seen, Absences absences) {
        return areFew(seen, absences)
                && absences.impaired().stream()
                        .allMatch(node -> Optional.ofNullable(seen.pods().get(node))
                                .filter(pod -> !pod.isRestarting()
                                        && !seen.budget().evicted().contains(node))
                                .isPresent());
    }

    private static boolean areFew(Observed seen, Absences absences) {
        return seen.ring()
                .filter(ring ->
                        RestartGroup.mayBeginBeside(ring, absences.impaired().size()))
                .isPresent();
    }

    private static Optional<Hold> obstacle(Observed seen, Absences absences) {
        return absences.hold().or(() -> seen.ring().flatMap(RolloutDecision::moving));
    }

    /** @param outdated the most urgent first */
    RolloutDecision decide(List<NodePod> outdated) {
        RingState ring = seen.ring().orElseThrow();
        List<NodePod> updated = RolloutDecision.updated(seen, templates)
                .filter(pod -> !absences.impaired().contains(pod.name()))
                .toList();
        Set<String> proven = updated.stream().map(NodePod::pool).collect(Collectors.toSet());
        Set<String> waiting = absences.impaired().stream()
                .filter(this::mayBeFirstOfTemplate)
                .map(PoolSizes::poolOf)
                .collect(Collectors.toSet());
        Predicate<NodePod> isProven = pod -> proven.contains(pod.pool());
        List<NodePod> due = outdated.stream()
                .filter(pod -> !pod.isLeaving() && (isProven.test(pod) || !waiting.contains(pod.pool())))
                .toList();
        List<NodePod> unready = only(due, pod -> !pod.isReady());
        if (unready.stream().anyMatch(isProven)) {
            return new Replace(
                    RestartGroup.of(ring, only(unready, isProven), RestartGroup.podsMax(ring)), left, progress);
        }
        Set<String> moving = Members.moving(ring);
        List<NodePod> serving = only(due, pod -> pod.isReady() && !moving.contains(pod.name()));
        List<NodePod> group = group(ring, only(serving, isProven.negate()), 1);
        if (group.isEmpty()) {
            group = group(
                    ring,
                    only(serving, isProven),
                    RestartGroup.podsMax(ring) - absences.impaired().size());
        }
        if (!group.isEmpty()) {
            return evict(ring, group);
        } else if (!unready.isEmpty()) {
            return new Replace(unready.subList(0, 1), left, progress);
        }
        boolean isWorking = updated.size() >= RestartGroup.podsMax(ring)
                && proven.containsAll(waiting)
                && areFewBroken(seen, absences);
        return new Wait(
                obstacle(seen, absences).orElseThrow(), progress, isWorking ? Meanwhile.END_TURN : Meanwhile.NOTHING);
    }

    /** Returns whether the member's pod is, or will soon be, one of the newest template that has a host to start on. */
    private boolean mayBeFirstOfTemplate(String node) {
        NodePod pod = seen.pods().get(node);
        boolean isHostAway =
                seen.hosts().down().contains(node) || seen.hosts().ofVolumes().containsKey(node);
        return pod == null
                || !isHostAway
                        && (pod.isLeaving()
                                || seen.budget().evicted().contains(node)
                                || pod.templateHash().equals(templates.get(pod.pool())));
    }

    private List<NodePod> group(RingState ring, List<NodePod> pods, int podsMax) {
        return RestartGroup.of(ring, pods, names -> absences.mayGoFirst(names, podsMax));
    }

    private RolloutDecision evict(RingState ring, List<NodePod> group) {
        Optional<Hold> behind = RolloutDecision.notHeard(seen, ring, absences.impaired());
        if (behind.isPresent()) {
            return new Wait(behind.get(), progress);
        }
        return absences.mayGoAtOnce(group.stream().map(NodePod::name).toList())
                ? new Replace(group, left, progress)
                : new Wait(CLOSING, progress, Meanwhile.CLOSE_BUDGET);
    }

    private static List<NodePod> only(List<NodePod> pods, Predicate<NodePod> isWanted) {
        return pods.stream().filter(isWanted).toList();
    }
}
