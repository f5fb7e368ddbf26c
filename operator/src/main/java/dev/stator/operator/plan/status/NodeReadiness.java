package dev.stator.operator.plan.status;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.StorePlan;
import dev.stator.operator.plan.absence.Absences;
import dev.stator.operator.plan.absence.Impairment;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.RingHealth;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.ring.change.Obstacles;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes of a store that do not serve, in words.
 *
 * @param all the number of nodes that there should be
 * @param notReady members of the ring that are not ready, or all such nodes while there is no ring, each with the
 *     reason if known
 * @param notStarted nodes that have not joined the ring and cannot start, each with the reason
 * @param isOwnerMissing whether a node that is not ready owns partitions
 * @param ending pods that the store no longer needs and that have not ended yet. A pod that Kubernetes cannot end in
 *     time, as on a host that is gone, is none of them
 * @param refusal the reason why Kubernetes makes no pods, as the end of a sentence
 * @param advice what to do about volumes whose hosts are away, likewise
 */
record NodeReadiness(
        int all,
        List<String> notReady,
        List<String> notStarted,
        boolean isOwnerMissing,
        List<String> ending,
        String refusal,
        String advice) {
    static NodeReadiness of(
            KeyValueStore store, Observed seen, StorePlan plan, Optional<RingHealth> live, Instant now) {
        Optional<Set<String>> members = seen.ring().map(Members::names);
        Set<String> owners = live.map(RingHealth::owners).orElse(Set.of());
        Absences absences = plan.absences();
        List<String> quarantined = absences.with(Impairment.QUARANTINED);
        List<String> notReady = new ArrayList<>();
        List<String> notStarted = new ArrayList<>();
        boolean isOwnerMissing = false;
        int all = 0;
        for (String pool : plan.sizes().keySet()) {
            int size = plan.sizes().getOrDefault(pool, 0);
            all += size;
            for (int ordinal = 0; ordinal < size; ordinal++) {
                String name = store.getMetadata().getName() + "-" + pool + "-" + ordinal;
                if (absences.isReady(name)) {
                    continue;
                }
                Optional<String> trouble =
                        quarantined.contains(name) ? Optional.of("quarantined") : absences.trouble(name);
                if (members.isEmpty() || members.get().contains(name)) {
                    notReady.add(name + trouble.map(why -> " (" + why + ")").orElse(""));
                    isOwnerMissing |= owners.contains(name);
                } else {
                    trouble.ifPresent(why -> notStarted.add(name + ": " + why));
                }
            }
        }
        String refusal = seen.pools().values().stream()
                .flatMap(pool -> pool.refusal().stream())
                .findFirst()
                .map(why -> "; Kubernetes cannot create a pod: " + why)
                .orElse("");
        return new NodeReadiness(
                all,
                notReady,
                notStarted,
                isOwnerMissing,
                ending(seen, plan, now),
                refusal,
                plan.lostDisks().advice());
    }

    private static List<String> ending(Observed seen, StorePlan plan, Instant now) {
        return seen.pods().values().stream()
                .filter(pod -> PoolSizes.ordinalOf(pod.name()) >= plan.sizes().getOrDefault(pod.pool(), 0))
                .filter(pod -> pod.endsBy().filter(end -> !end.isAfter(now)).isEmpty())
                .map(NodePod::name)
                .sorted()
                .toList();
    }

    String message() {
        return (all - notReady.size()) + " of " + all + " nodes are ready; not ready: " + Obstacles.listed(notReady)
                + refusal + advice;
    }

    String endingMessage() {
        return "all " + all + " nodes are serving; waiting for " + Obstacles.listed(ending) + " to exit";
    }
}
