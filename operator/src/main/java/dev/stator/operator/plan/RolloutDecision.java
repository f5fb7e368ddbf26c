package dev.stator.operator.plan;

import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.PoolState;
import dev.stator.operator.plan.model.RingHealth;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
 *       so that a template whose pods do not start can be corrected.
 *   <li>Other outdated pods are replaced only when the pods of all members are ready, the ring is published and
 *       stable, and every member reports that ring and the disk ID that it names. The highest ordinal is the first, as
 *       with Kubernetes.
 *   <li>They also wait until the owners of each partition reach each other, since nodes may still dial the old address
 *       of a new pod.
 *   <li>The first pod of a pool goes alone, so a template whose pods do not start costs one node.
 *   <li>Nodes that are not in the ring hold no data, so the others do not wait for them. Nor do they wait for a lost
 *       disk while nodes of the first version run: these cannot replace it before they are upgraded.
 * </ol>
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

        /** Returns the names of the pods if there are several: hosts must not drain others at the same time. */
        List<String> together() {
            return pods.size() == 1
                    ? List.of()
                    : pods.stream().map(NodePod::name).toList();
        }
    }

    /** @param progress how many pods are done, in words */
    record Wait(Hold hold, String progress) implements RolloutDecision {}

    /** The pods are as the resource asks. Those of the newer operator version replace them later. */
    record Later(Hold hold) implements RolloutDecision {}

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
    static RolloutDecision decide(Observed seen, Map<String, String> templates) {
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
        NodePod next = outdated.get(0);
        String progress = progress(seen, templates);
        Optional<Hold> hold = LeavingVolumes.hold(seen).or(() -> unsettled(seen, templates));
        if (hold.isEmpty() && next.isReady()) {
            hold = disturbed(seen).or(() -> cutOff(seen));
        }
        if (hold.isPresent()) {
            return new Wait(hold.get(), progress);
        }
        Set<String> provenPools = updated(seen, templates).map(NodePod::pool).collect(Collectors.toSet());
        List<NodePod> alike = outdated.stream()
                .filter(pod -> pod.isReady() == next.isReady())
                .filter(pod -> !pod.isReady() || provenPools.contains(pod.pool()))
                .toList();
        List<NodePod> group = seen.ring()
                .filter(ring -> alike.contains(next))
                .map(ring -> RestartGroup.of(ring, alike, RestartGroup.podsMax(ring)))
                .orElse(List.of(next));
        return new Replace(group, outdated.size(), progress);
    }

    private static Stream<NodePod> updated(Observed seen, Map<String, String> templates) {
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

    /** Returns what forbids replacing any pod. */
    private static Optional<Hold> unsettled(Observed seen, Map<String, String> templates) {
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
            long pods = seen.pods().values().stream()
                    .filter(pod -> pod.pool().equals(pool.getKey()))
                    .count();
            if (pods < state.replicas() && lacksMember(seen, pool.getKey())) {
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

    private static Optional<Hold> cutOff(Observed seen) {
        return seen.ring()
                .flatMap(ring -> new RingHealth(ring, seen).cutOffOwners())
                .map(who -> Hold.waiting(
                        "NodesCutOff", who + "; if that lasts, check DNS and port 7000, or delete the pod"));
    }

    /** Returns what forbids replacing a pod that serves. */
    private static Optional<Hold> disturbed(Observed seen) {
        Set<String> lost = seen.ring()
                .filter(ring -> seen.reports().values().stream().anyMatch(NodeReport::isOfFirstVersion))
                .map(ring -> Set.copyOf(Members.lostDisks(seen, ring)))
                .orElse(Set.of());
        Optional<Set<String>> members = seen.ring().map(Members::names);
        List<NodePod> pods = seen.pods().values().stream()
                .filter(pod -> !lost.contains(pod.name()))
                .filter(pod -> members.isEmpty() || members.get().contains(pod.name()))
                .toList();
        for (NodePod pod : pods) {
            if (!pod.isReady()) {
                return Optional.of(Hold.waiting(
                        "PodNotReady",
                        "pod " + pod.name() + " is not ready"
                                + pod.trouble().map(why -> ": " + why).orElse("")));
            }
        }
        if (seen.ring().isEmpty()) {
            return Optional.of(Hold.waiting("RingNotPublished", "no ring is published yet"));
        }
        boolean isMoving = seen.ring().get().placements().stream()
                .anyMatch(placement -> placement.phase() != Placement.Phase.STABLE);
        if (isMoving) {
            return Optional.of(Hold.waiting("RingMoving", "partitions are moving between nodes"));
        }
        Optional<Member> replaced =
                Members.beingReplaced(seen.ring().get()).stream().findFirst();
        if (replaced.isPresent()) {
            return Optional.of(Hold.waiting(
                    "ReplacingDisk",
                    "some partitions lack a replica until the lost disk of "
                            + replaced.get().name() + " is replaced"));
        }
        String hash = seen.ring().get().hash().toString();
        for (NodePod pod : pods) {
            NodeReport report = seen.reports().get(pod.name());
            if (report == null || !report.ringHash().equals(hash)) {
                return Optional.of(Hold.waiting(
                        "RingNotHeard",
                        "node " + pod.name() + " does not report the current ring"
                                + pod.trouble().map(why -> ": " + why).orElse("")));
            }
        }
        for (Member member : Members.present(seen.ring().get())) {
            NodeReport report = seen.reports().get(member.name());
            boolean isHeard = report != null && report.diskId().equals(member.id());
            if (!isHeard && !lost.contains(member.name())) {
                return Optional.of(Hold.waiting(
                        "StoreMissing", "node " + member.name() + " does not report disk ID " + member.id()));
            }
        }
        return Optional.empty();
    }
}
