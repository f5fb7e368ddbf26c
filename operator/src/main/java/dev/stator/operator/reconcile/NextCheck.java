package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.plan.StorePlan;
import dev.stator.operator.plan.ring.RingDecision;
import dev.stator.operator.plan.status.StatusReport;
import java.time.Duration;

/** Chooses the time until the next check of a store. */
final class NextCheck {
    static final Duration AT_ONCE = Duration.ofMillis(100);
    static final Duration SOON = Duration.ofSeconds(1);
    static final Duration STUCK = Duration.ofSeconds(30);
    private static final Duration WORKING = Duration.ofSeconds(10);
    private static final Duration AT_REST =
            Duration.ofMinutes(1); // hints and comparisons of nodes are no events of Kubernetes

    private NextCheck() {}

    /** Returns the time after a pass that has changed nothing. */
    static Duration of(KeyValueStore store, StorePlan plan, KeyValueStoreStatus status) {
        if (plan.ring() instanceof RingDecision.Wait wait) {
            return wait.hold().isWarning() ? STUCK : SOON;
        }
        if (plan.ring() instanceof RingDecision.Send) {
            return SOON;
        }
        if (plan.ring() instanceof RingDecision.Changing changing) {
            boolean isMoving = changing.progress().replicas().moving() > 0;
            boolean needsPerson =
                    plan.ring().stuck().isPresent() || changing.progress().isUnapproved();
            return isMoving || !needsPerson ? SOON : WORKING;
        }
        boolean isSettled =
                StatusReport.areCopiesSettled(status) || store.getSpec().stopped();
        return plan.isAtRest() && isSettled ? AT_REST : WORKING;
    }
}
