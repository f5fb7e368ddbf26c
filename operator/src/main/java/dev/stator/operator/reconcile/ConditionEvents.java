package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.model.ConditionType;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import dev.stator.operator.plan.status.StoreEvents;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides when a change of a condition becomes an event. Each restart of a pod makes a store degraded for a while, and
 * its peers need a moment to connect again. So these reasons cause a warning only once they have lasted, and not while
 * all unready pods merely restart. The conditions themselves change at once.
 *
 * <p>All is in memory only: a new operator takes the status as announced. Passes of several threads call it.
 */
final class ConditionEvents {
    private static final Duration LASTING = Duration.ofSeconds(30);
    private static final Set<Reason> PASSING = Set.of(
            Reason.NodesNotReady,
            Reason.NodesCutOff,
            Reason.NodesSilent,
            Reason.RingNotHeard,
            Reason.RingNotRead,
            Reason.StoresNotReported);

    private record Announced(List<Condition> conditions, Optional<Instant> troubleSince) {}

    private final Map<String, Announced> stores = new ConcurrentHashMap<>();

    /** @param before the conditions of the last status */
    List<StoreEvent> of(
            KeyValueStore store, Observed seen, List<Condition> before, List<Condition> after, Instant now) {
        String uid = store.getMetadata().getUid();
        Announced last = stores.getOrDefault(uid, new Announced(before, Optional.empty()));
        boolean isTrouble = after.stream()
                .filter(ConditionEvents::mayPass)
                .anyMatch(condition -> !Reason.NodesNotReady.isOf(condition) || !isOnlyRestarting(seen));
        Optional<Instant> since = Optional.of(last.troubleSince().orElse(now)).filter(time -> isTrouble);
        boolean hasLasted =
                since.filter(time -> !now.isBefore(time.plus(LASTING))).isPresent();
        List<Condition> announced = after.stream()
                .map(condition -> hasLasted || !mayPass(condition) ? condition : earlier(last, condition))
                .toList();
        stores.put(uid, new Announced(announced, since));
        return StoreEvents.turned(last.conditions(), announced);
    }

    void forget(KeyValueStore store) {
        stores.remove(store.getMetadata().getUid());
    }

    private static boolean mayPass(Condition condition) {
        return (ConditionType.Ready.isOf(condition) || ConditionType.Degraded.isOf(condition))
                && Reason.isAnyOf(PASSING, condition);
    }

    /** A missing pod is about to be made, unless Kubernetes refuses that. */
    private static boolean isOnlyRestarting(Observed seen) {
        return seen.pods().values().stream().allMatch(pod -> pod.isReady() || pod.isRestarting())
                && seen.pools().values().stream()
                        .allMatch(pool -> pool.refusal().isEmpty());
    }

    private static Condition earlier(Announced last, Condition condition) {
        return ConditionValue.find(last.conditions(), condition.getType()).orElse(condition);
    }
}
