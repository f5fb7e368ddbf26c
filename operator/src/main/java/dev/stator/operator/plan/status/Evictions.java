package dev.stator.operator.plan.status;

import dev.stator.operator.plan.LeavingVolumes;
import dev.stator.operator.plan.StorePlan;
import dev.stator.operator.plan.absence.Impairment;
import dev.stator.operator.plan.model.Budget;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.change.Obstacles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says whether a drain may evict a pod of the store, or else what it waits for, and for about how long. */
final class Evictions {
    private Evictions() {}

    /** @param operation the change of the ring, which knows the time that a refill has left */
    static ConditionValue of(Observed seen, StorePlan plan, Optional<RingOperation> operation, boolean isPaused) {
        Optional<Hold> hold = LeavingVolumes.hold(seen).or(plan.absences()::hold);
        Budget budget = isPaused ? seen.budget().budget() : plan.budget(seen);
        if (hold.isEmpty() && budget.isOpen()) {
            return ConditionValue.yes(Reason.StoreWhole, "any one pod may be evicted");
        } else if (isPaused) {
            return ConditionValue.no(
                    Reason.Paused,
                    "the budget stays as it is while spec.paused is true"
                            + hold.map(why -> "; do not drain, since " + why.message())
                                    .orElse(""));
        } else if (hold.isEmpty()) {
            return ConditionValue.no(Reason.RollingUpdate, "evictions wait for the pods that are being restarted");
        }
        List<String> parts = new ArrayList<>(List.of("evictions wait, since "
                + hold.get().message() + plan.lostDisks().advice()));
        if (!plan.absences().with(Impairment.REFILLING).isEmpty()) {
            operation.ifPresent(refill -> parts.add(refill.moved()));
        }
        List<String> exempt = budget.exempt().stream()
                .filter(pod -> seen.pods().get(pod) != null)
                .toList();
        if (!exempt.isEmpty()) {
            parts.add("only " + Obstacles.listed(exempt) + " may be evicted");
        }
        return ConditionValue.no(hold.get().reason(), String.join("; ", parts));
    }
}
