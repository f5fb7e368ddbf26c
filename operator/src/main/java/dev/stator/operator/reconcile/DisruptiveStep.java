package dev.stator.operator.reconcile;

import dev.stator.operator.admin.Nodes;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.RingDocument;
import dev.stator.operator.plan.RolloutDecision;
import dev.stator.operator.plan.StorePlan;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.StoreEvent;
import dev.stator.operator.plan.model.Volume;
import dev.stator.operator.plan.ring.ForcedRemoval;
import dev.stator.operator.plan.ring.PlanApproval;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.operator.plan.ring.RingDecision;
import dev.stator.operator.plan.ring.RingRecipients;
import dev.stator.operator.plan.ring.RollbackDecision;
import dev.stator.operator.plan.status.StoreEvents;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Takes at most one step of a {@link StorePlan} that disturbs nodes, in each {@link ReconcilePass}: it carries out an
 * annotation, or records a new ring and sends it to the nodes ({@code RingPublisher}), or replaces lost disks or
 * pods.
 */
final class DisruptiveStep {
    private final KeyValueStore store;
    private final StoreApi api;
    private final Nodes nodes;
    private final Map<Names, Instant> refusedEviction;
    private final BudgetWriter budget;
    private final ReconcilePass.Running running;
    private final Consumer<StoreEvent> events;
    private final Instant now;
    private boolean hasActed;
    private Optional<RolloutDecision> kept = Optional.empty();

    DisruptiveStep(
            KeyValueStore store,
            StoreApi api,
            ReconcilePass.Shared shared,
            BudgetWriter budget,
            ReconcilePass.Running running,
            Consumer<StoreEvent> events,
            Instant now) {
        this.now = now;
        this.store = store;
        this.api = api;
        this.nodes = shared.nodes();
        this.refusedEviction = shared.refusedEviction();
        this.budget = budget;
        this.running = running;
        this.events = events;
    }

    boolean hasActed() {
        return hasActed;
    }

    /** Returns the wait that replaces the plan's rollout, if Kubernetes has refused an eviction. */
    Optional<RolloutDecision> kept() {
        return kept;
    }

    /** @param head the ConfigMap of the ring, as the plan has read it */
    void take(StorePlan plan, Optional<ConfigMap> head) {
        Observed seen = running.seen();
        AnnotationRequests requests = new AnnotationRequests(api, nodes, events);
        if (requests.answer(plan, running.pods(), running.access())) {
            hasActed |= requests.isDone();
            return;
        }
        if (plan.ring() instanceof RingDecision.Publish publish) {
            api.record(RingDocument.of(store, publish.ring()), head);
            StoreEvents.published(seen.ring(), publish).forEach(events);
            send(publish.ring(), RingRecipients.of(seen, publish.ring()));
            hasActed = true;
            return;
        }
        if (plan.ring() instanceof RingDecision.Send send) {
            send(send.ring(), RingRecipients.of(seen, send.nodes()));
        } else if (plan.ring() instanceof RingDecision.Changing changing) {
            send(changing.ring(), RingRecipients.of(seen, changing.behind()));
        }
        if (!plan.lostDisks().due().isEmpty()) {
            plan.lostDisks().due().stream()
                    .filter(lost -> !budget.isNeeded(lost.node()))
                    .forEach(this::replace);
        } else if (plan.rollout() instanceof RolloutDecision.Replace replace) {
            replace(replace);
        }
    }

    /** The StatefulSet makes a new claim with the next pod. */
    private void replace(Volume lost) {
        api.volumes().delete(lost);
        events.accept(StoreEvents.replacingLostDisk(lost));
        running.pods().stream()
                .filter(pod -> pod.getMetadata().getName().equals(lost.node()))
                .forEach(api::evict); // no budget keeps a pod that is not scheduled
        hasActed = true;
    }

    /** Unready pods are deleted if they are still as read, since the budget keeps those that may hold a last copy. */
    private void replace(RolloutDecision.Replace replace) {
        Set<String> uids = replace.pods().stream().map(NodePod::uid).collect(Collectors.toSet());
        List<Pod> pods = running.pods().stream()
                .filter(pod -> uids.contains(pod.getMetadata().getUid()))
                .toList();
        if (!replace.areServing()) {
            requireSuccessorsAdmitted(pods);
            pods.forEach(api::delete);
            events.accept(StoreEvents.replaced(replace));
            return;
        }
        refusedEviction.put(Names.of(store), now); // first, since some refusals are exceptions
        requireSuccessorsAdmitted(pods);
        Set<String> evicted = new HashSet<>();
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            if (budget.isNeeded(name)) {
                continue; // it goes with a later group
            }
            if (!api.evict(pod)) {
                kept = Optional.of(replace.kept());
                return;
            }
            evicted.add(name);
        }
        refusedEviction.remove(Names.of(store));
        if (!evicted.isEmpty()) {
            events.accept(StoreEvents.replaced(replace.only(evicted)));
        }
    }

    /** A pod whose successor Kubernetes refuses would stay away. The pods of one pool have equal successors. */
    private void requireSuccessorsAdmitted(List<Pod> pods) {
        Set<String> pools = new HashSet<>();
        pods.stream()
                .filter(pod -> pools.add(PoolSizes.poolOf(pod.getMetadata().getName())))
                .forEach(api.dryRuns()::requireSuccessorAdmitted);
    }

    private void send(RingState ring, List<String> recipients) {
        nodes.publish(ring, AnnotationRequests.addresses(running.pods(), recipients), running.access());
    }

    /**
     * Carries out one-time requests that users make by an annotation on the resource, and then removes the annotation.
     */
    private static final class AnnotationRequests {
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
         * Tells the nodes first, and removes the annotation then. If the operator is killed in between, the next one
         * finds the nodes no longer quarantined, or tells them once more, which is harmless.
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
}
