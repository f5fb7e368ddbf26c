package dev.stator.operator.plan.status;

import dev.stator.operator.plan.RolloutDecision;
import dev.stator.operator.plan.StoppedStore;
import dev.stator.operator.plan.VolumeGrowth;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.EventReason;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import dev.stator.operator.plan.model.Volume;
import dev.stator.operator.plan.ring.ForcedRemoval;
import dev.stator.operator.plan.ring.PlanApproval;
import dev.stator.operator.plan.ring.RingDecision;
import dev.stator.operator.plan.ring.RollbackDecision;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import dev.stator.ring.change.Obstacles;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Composes the events of a store: what the operator did, and which conditions changed. */
public final class StoreEvents {
    /** Conditions whose changes are events, with the status that is a warning. */
    private static final Map<String, String> BAD = Map.of(
            "QuorumAvailable", "False",
            "CapacityWeightsEffective", "False",
            "QuorumOverlap", "False",
            "PartitionsSufficient", "False",
            "SizeSupported", "False",
            "SpreadOverZones", "False",
            "Degraded", "True");

    /** Reasons that make an event whenever the message changes: it names other nodes, or another day. */
    private static final Set<Reason> GRAVE = Set.of(
            Reason.StoreInDoubt,
            Reason.VolumeLeaving,
            Reason.VolumesCannotGrow,
            Reason.CertificateExpiresSoon,
            Reason.CertificateExpired,
            Reason.OpenToTheInternet,
            Reason.UpgradeHeld,
            Reason.RestoreFailed,
            Reason.ApprovalNeeded);

    private StoreEvents() {}

    /** Describes a published ring. For a step of a change these are only the events of nodes. */
    public static List<StoreEvent> published(Optional<RingState> before, RingDecision.Publish publish) {
        if (before.isPresent() && publish.progress().isPresent()) {
            return RingEvents.of(before.get(), publish.ring());
        }
        return List.of(StoreEvent.normal(
                EventReason.RingPublished,
                "epoch " + publish.ring().epoch() + ": " + publish.ring().partitions() + " partitions, "
                        + publish.ring().factor() + " replicas each, on "
                        + publish.ring().members().size() + " nodes; " + publish.story()));
    }

    public static StoreEvent replaced(RolloutDecision.Replace replace) {
        List<String> pods = replace.pods().stream().map(NodePod::name).toList();
        return StoreEvent.normal(
                EventReason.ReplacingPod,
                (pods.size() == 1
                                ? "pod " + pods.get(0) + " is replaced by one"
                                : "pods " + Obstacles.listed(pods) + " are replaced by ones")
                        + " with the newest template, " + (replace.left() - pods.size()) + " to follow");
    }

    /** Describes a quarantined node that serves again at a person's request. */
    public static StoreEvent rollbackAccepted(String node, DiskId diskId) {
        return StoreEvent.normal(
                EventReason.RollbackAccepted,
                "node " + node + " (disk ID " + diskId
                        + ") leaves quarantine with the data on its disk, as the annotation "
                        + RollbackDecision.ANNOTATION
                        + " requests. Writes may be lost, and deleted keys may return");
    }

    public static StoreEvent removalNotDone(ForcedRemoval removal) {
        return StoreEvent.warning(
                EventReason.StoreNotRemoved,
                "no member has the disk ID " + String.join(", ", removal.unknown())
                        + ": status.members lists all disk IDs; the annotation " + ForcedRemoval.ANNOTATION
                        + " is removed");
    }

    public static StoreEvent planNotApproved(PlanApproval approval) {
        return StoreEvent.warning(
                EventReason.PlanNotApproved,
                "the annotation " + PlanApproval.ANNOTATION + " names plan "
                        + approval.given().orElse("") + ", but plan " + approval.plan()
                        + " is waiting for approval; the annotation is removed");
    }

    public static StoreEvent replacingLostDisk(Volume volume) {
        return StoreEvent.warning(
                EventReason.ReplacingLostDisk,
                "deleted PersistentVolumeClaim " + volume.name() + ", whose host is gone, as"
                        + " spec.replaceLostDisksAfter allows: " + volume.node() + " starts with an empty disk");
    }

    public static StoreEvent poolLeft(String pool) {
        return StoreEvent.normal(
                EventReason.PoolLeft, "all nodes of pool " + pool + " have left; their volumes are kept");
    }

    public static StoreEvent rollbackNotTold(String complaint) {
        return StoreEvent.warning(EventReason.RollbackNotTold, complaint + "; the operator tries again");
    }

    /** @param why the nodes that do not accept, each with the reason */
    public static StoreEvent rollbackNotAccepted(String why) {
        return StoreEvent.warning(
                EventReason.RollbackNotAccepted,
                why + "; the annotation " + RollbackDecision.ANNOTATION + " is removed");
    }

    public static StoreEvent grown(VolumeGrowth.Growth growth) {
        return StoreEvent.normal(
                EventReason.GrowingVolume,
                "requested expansion of PersistentVolumeClaim " + growth.volume() + " to " + growth.size());
    }

    public static StoreEvent created(String kind, String name) {
        return StoreEvent.normal(EventReason.Created, "created " + kind + " " + name);
    }

    /** @param installation the namespace of the other operator */
    public static StoreEvent managedByOther(String installation) {
        return StoreEvent.warning(
                EventReason.OtherOperator,
                "the operator in namespace " + installation
                        + " manages the stores of this namespace, so another one that watches it does nothing: "
                        + "uninstall one of them, or give them different watchNamespaces");
    }

    /** Describes a StatefulSet that gets its number of pods back, since the ring does not know the others. */
    public static StoreEvent scaledByOthers(StatefulSet set, int replicas) {
        return StoreEvent.warning(
                EventReason.ScalingUndone,
                "StatefulSet " + set.getMetadata().getName() + " was scaled to "
                        + set.getSpec().getReplicas() + " and is set back to " + replicas
                        + " pods: change replicas in spec.nodePools instead. New volumes are kept");
    }

    /** @param objects kind and name of each */
    public static StoreEvent tookOver(Collection<String> objects) {
        return StoreEvent.normal(
                EventReason.ObjectsAdopted,
                "the operator takes over objects of this store that had no controller: " + String.join(", ", objects));
    }

    public static StoreEvent adopted(String clusterId) {
        return StoreEvent.normal(
                EventReason.VolumesAdopted, "the store adopts the volumes retained from store " + clusterId);
    }

    /** Describes the changes between two lists of conditions. */
    public static List<StoreEvent> turned(List<Condition> before, List<Condition> after) {
        List<StoreEvent> events = new ArrayList<>();
        for (Condition condition : after) {
            Optional<Condition> old = ConditionValue.find(before, condition.getType());
            String type = condition.getType();
            boolean hasTurned = old.map(was -> !was.getStatus().equals(condition.getStatus()))
                    .orElse(true);
            boolean isOtherReason = old.map(was -> !was.getReason().equals(condition.getReason()))
                    .orElse(true);
            if (Reason.isAnyOf(GRAVE, condition) || isWithoutItsCertificate(condition)) {
                boolean isSaid = old.filter(was -> was.getMessage().equals(condition.getMessage()))
                        .isPresent();
                StoreEvent event = Reason.ApprovalNeeded.isOf(condition)
                        ? StoreEvent.normal(condition)
                        : StoreEvent.warning(condition);
                if (!isSaid && !events.contains(event)) { // two conditions may say the same
                    events.add(event);
                }
            } else if (type.equals("Ready")) {
                ready(condition, old, hasTurned, isOtherReason).ifPresent(events::add);
            } else if (type.equals("Paused") && hasTurned && (old.isPresent() || isTrue(condition))) {
                events.add(
                        isTrue(condition)
                                ? StoreEvent.normal(condition)
                                : StoreEvent.normal(EventReason.Resumed, condition.getMessage()));
            } else if (BAD.containsKey(type) && hasTurned) {
                boolean isBad = condition.getStatus().equals(BAD.get(type));
                boolean wasBad =
                        old.map(was -> was.getStatus().equals(BAD.get(type))).orElse(false);
                boolean isExpected = type.equals("QuorumAvailable") && Reason.RingNotPublished.isOf(condition)
                        || Reason.isAnyOf(StoppedStore.REASONS, condition)
                        || Reason.ReplacingDisk.isOf(condition); // an event was sent when the disk was removed
                if (isBad && !isExpected) {
                    events.add(StoreEvent.warning(condition));
                } else if (wasBad && !condition.getStatus().equals("Unknown")) {
                    events.add(StoreEvent.normal(condition));
                }
            }
        }
        return events;
    }

    private static boolean isWithoutItsCertificate(Condition condition) {
        return condition.getType().equals("TLSServing")
                && condition.getStatus().equals("False")
                && !Reason.NoCertificate.isOf(condition);
    }

    private static Optional<StoreEvent> ready(
            Condition condition, Optional<Condition> old, boolean hasTurned, boolean isOtherReason) {
        if (isTrue(condition)) {
            return hasTurned
                    ? Optional.of(StoreEvent.normal(EventReason.Ready, condition.getMessage()))
                    : Optional.empty();
        }
        if (Reason.isAnyOf(StoppedStore.REASONS, condition)) {
            return isOtherReason ? Optional.of(StoreEvent.normal(condition)) : Optional.empty();
        }
        if (RingOperation.isReasonOf(condition)) {
            return Optional.empty(); // RingEvents describes it, node by node
        }
        boolean wasTrue = old.map(StoreEvents::isTrue).orElse(false);
        if (wasTrue && !Reason.RollingUpdate.isOf(condition)) {
            return Optional.of(StoreEvent.warning(condition));
        }
        return isOtherReason
                ? Optional.of(
                        Reason.isAnyOf(STARTING, condition)
                                ? StoreEvent.normal(condition)
                                : StoreEvent.warning(condition))
                : Optional.empty();
    }

    /** Reasons that are normal for a new store, and for one whose pods are replaced. */
    private static final Set<Reason> STARTING = Set.of(
            Reason.StoresNotReported,
            Reason.RingNotPublished,
            Reason.NodesNotReady,
            Reason.RollingUpdate,
            Reason.RingNotHeard,
            Reason.RingNotRead,
            Reason.Restoring,
            Reason.PredecessorLeaving);

    private static boolean isTrue(Condition condition) {
        return condition.getStatus().equals("True");
    }

    /**
     * Describes what a new ring means for nodes, as events. What happens to a node is told once, however many rings it
     * takes.
     */
    private static final class RingEvents {
        private final RingState before;
        private final RingState after;
        private final List<StoreEvent> news = new ArrayList<>();

        private RingEvents(RingState before, RingState after) {
            this.before = before;
            this.after = after;
        }

        static List<StoreEvent> of(RingState before, RingState after) {
            RingEvents all = new RingEvents(before, after);
            all.removedDisks();
            after.members().values().forEach(all::member);
            return all.news;
        }

        private void removedDisks() {
            Set<DiskId> removed = new TreeSet<>(after.removed());
            removed.removeAll(before.removed());
            for (DiskId diskId : removed) {
                news.add(StoreEvent.warning(
                        EventReason.DiskLost,
                        "the disk of " + name(diskId) + " is lost (disk ID " + diskId
                                + "): its replicas are rebuilt on other disks from the remaining replicas"));
            }
            long empty = after.placements().stream()
                    .filter(placement -> after.removed().containsAll(placement.owners()))
                    .count();
            if (!removed.isEmpty() && empty > 0) {
                news.add(StoreEvent.warning(
                        Reason.DataLost,
                        empty + " of " + after.partitions()
                                + " partitions have lost all their replicas: they start"
                                + " empty, since the removal was forced"));
            }
        }

        private String name(DiskId diskId) {
            return after.member(diskId).map(Member::name).orElse(diskId.toString());
        }

        private void member(Member now) {
            Optional<Member> was = before.member(now.id());
            boolean isRemoved = after.removed().contains(now.id());
            Member.State state = was.map(Member::state).orElse(Member.State.LEFT);
            if (state != now.state() && !isRemoved) {
                news.add(
                        switch (now.state()) {
                            case ACTIVE ->
                                state == Member.State.LEAVING
                                        ? StoreEvent.normal(
                                                EventReason.NodeStays,
                                                now.name() + " stays, and gets its share of the data")
                                        : StoreEvent.normal(
                                                EventReason.NodeJoins,
                                                now.name() + " joins, and gets its share of the data");
                            case LEAVING ->
                                StoreEvent.normal(
                                        EventReason.NodeLeaves,
                                        "the data of " + now.name() + " moves to the other nodes");
                            case LEFT ->
                                StoreEvent.normal(
                                        EventReason.NodeLeft,
                                        now.name()
                                                + " has left the ring: it owns no partitions, and its volume is kept");
                        });
            } else if (state != now.state()) {
                news.add(StoreEvent.normal(
                        EventReason.DiskReplaced,
                        "the replicas of the lost disk of " + now.name() + " are on other disks now"));
            } else if (was.isPresent() && was.get().weight() != now.weight()) {
                news.add(StoreEvent.normal(
                        EventReason.WeightChanged,
                        "the weight of " + now.name() + " changes from "
                                + was.get().weight() + " to " + now.weight()));
            }
        }
    }
}
