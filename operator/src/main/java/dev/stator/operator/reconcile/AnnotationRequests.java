package dev.stator.operator.reconcile;

import dev.stator.operator.admin.Nodes;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.plan.StorePlan;
import dev.stator.operator.plan.model.StoreEvent;
import dev.stator.operator.plan.ring.ForcedRemoval;
import dev.stator.operator.plan.ring.PlanApproval;
import dev.stator.operator.plan.ring.RollbackDecision;
import dev.stator.operator.plan.status.StoreEvents;
import dev.stator.ring.DiskId;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Carries out one-time requests that users make by an annotation on the resource, and then removes the annotation. */
final class AnnotationRequests {
    private final StoreApi api;
    private final Nodes nodes;
    private final Consumer<StoreEvent> events;
    private boolean isDone;

    AnnotationRequests(StoreApi api, Nodes nodes, Consumer<StoreEvent> events) {
        this.api = api;
        this.nodes = nodes;
        this.events = events;
    }

    /** Whether an annotation was removed. */
    boolean isDone() {
        return isDone;
    }

    /** @return whether there was something to do */
    boolean answer(StorePlan plan, List<Pod> pods, Nodes.Access access) {
        if (answer(plan.rollback(), pods, access)) {
            return true;
        }
        if (plan.approval().isAnswered()) {
            if (plan.approval().isChange()) {
                events.accept(StoreEvents.planNotApproved(plan.approval()));
            }
            take(PlanApproval.ANNOTATION);
            return true;
        }
        if (!plan.removal().isDone()) {
            return false;
        }
        if (!plan.removal().unknown().isEmpty()) {
            events.accept(StoreEvents.removalNotDone(plan.removal()));
        }
        take(ForcedRemoval.ANNOTATION);
        return true;
    }

    /**
     * Tells the nodes first, and removes the annotation then. If the operator is killed in between, the next one finds
     * the nodes no longer quarantined, or tells them once more, which is harmless.
     */
    private boolean answer(RollbackDecision rollback, List<Pod> pods, Nodes.Access access) {
        if (rollback instanceof RollbackDecision.Accept accept) {
            boolean isHeard = true;
            for (Map.Entry<String, DiskId> disk : accept.disks().entrySet()) {
                List<Nodes.Address> node = addresses(pods, List.of(disk.getKey()));
                Optional<String> complaint = node.isEmpty()
                        ? Optional.of(disk.getKey() + " has no address")
                        : nodes.acceptRollback(disk.getValue(), node.get(0), access);
                events.accept(complaint
                        .map(StoreEvents::rollbackNotTold)
                        .orElseGet(() -> StoreEvents.rollbackAccepted(disk.getKey(), disk.getValue())));
                isHeard &= complaint.isEmpty();
            }
            if (isHeard) {
                if (!accept.passedOver().isEmpty()) {
                    events.accept(StoreEvents.rollbackNotAccepted(String.join(", ", accept.passedOver())));
                }
                take(RollbackDecision.ANNOTATION);
            }
            return true;
        }
        if (rollback instanceof RollbackDecision.Refuse refuse) {
            events.accept(StoreEvents.rollbackNotAccepted(refuse.why()));
            take(RollbackDecision.ANNOTATION);
            return true;
        }
        return false;
    }

    private void take(String word) {
        api.takeAnnotation(word);
        isDone = true;
    }

    static List<Nodes.Address> addresses(List<Pod> pods, List<String> wanted) {
        return pods.stream()
                .filter(pod -> wanted.contains(pod.getMetadata().getName()))
                .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
                .map(pod -> new Nodes.Address(
                        pod.getMetadata().getName(), pod.getStatus().getPodIP()))
                .toList();
    }
}
