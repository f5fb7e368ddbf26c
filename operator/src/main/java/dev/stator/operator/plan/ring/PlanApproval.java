package dev.stator.operator.plan.ring;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodeSlot;
import dev.stator.operator.api.RebalanceMode;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Decides whether nodes may join, leave or change their weights or zones. With {@code spec.rebalance.mode: Manual} a
 * person approves each plan first, by the annotation {@value #ANNOTATION} with the id of the plan. Moves that have
 * begun, and the replacement of lost disks, wait for no approval.
 *
 * @param plan the id: a hash of the nodes and weights that the resource asks for, and of zones that change
 * @param given the value of the annotation
 * @param isChange whether the ring has other nodes, weights or zones than it should
 */
public record PlanApproval(String plan, Optional<String> given, boolean isManual, boolean isChange) {
    /** The annotation on the resource that approves a plan. */
    public static final String ANNOTATION = "stator.dev/approve-plan";

    private static final int ID_CHARS = 8;

    public static PlanApproval of(KeyValueStore store, Observed seen) {
        SortedMap<String, Integer> wanted = weights(store);
        SortedMap<String, String> zones =
                seen.ring().map(ring -> new MemberZones(seen, ring).changes()).orElseGet(TreeMap::new);
        String plan = wanted + (zones.isEmpty() ? "" : zones.toString());
        return new PlanApproval(
                UUID.nameUUIDFromBytes(plan.getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .substring(0, ID_CHARS),
                Optional.ofNullable(store.getMetadata().getAnnotations()).map(all -> all.get(ANNOTATION)),
                store.getSpec().rebalance().mode() == RebalanceMode.Manual,
                !zones.isEmpty()
                        || seen.ring()
                                .filter(ring -> !weights(ring, store).equals(wanted))
                                .isPresent());
    }

    /** Nothing waits for an approval, and the annotation stays. */
    public static PlanApproval none() {
        return new PlanApproval("", Optional.empty(), false, false);
    }

    /** Returns the weights of the nodes that the resource asks for, by name. */
    static SortedMap<String, Integer> weights(KeyValueStore store) {
        SortedMap<String, Integer> weights = new TreeMap<>();
        store.nodes().forEach(slot -> weights.put(slot.name(), slot.capacityWeight()));
        return weights;
    }

    /**
     * Returns the weights of the nodes that stay in the ring, by name. A node whose lost disk is being replaced stays.
     * A LEAVING node that the resource names has a weight of 0.
     */
    static SortedMap<String, Integer> weights(RingState ring, KeyValueStore store) {
        SortedMap<String, Integer> weights = new TreeMap<>();
        Set<String> names = Members.names(ring);
        store.nodes().stream().map(NodeSlot::name).filter(names::contains).forEach(name -> weights.put(name, 0));
        Stream.concat(Members.beingReplaced(ring).stream(), Members.present(ring).stream())
                .filter(member -> member.state() == Member.State.ACTIVE)
                .forEach(member -> weights.put(member.name(), member.weight()));
        return weights;
    }

    boolean isNeeded() {
        return isManual && isChange && !given.equals(Optional.of(plan));
    }

    /** Returns whether the annotation has done its work, or names a plan that does not wait. */
    public boolean isAnswered() {
        return given.isPresent() && (!isChange || isNeeded());
    }

    /** Returns what the wait is for, with the command that ends it. */
    Hold hold(String store, int moves, int replicas) {
        return Hold.waiting(
                Reason.ApprovalNeeded,
                "plan " + plan + " moves " + moves + " of " + replicas
                        + " replicas and waits for your approval: kubectl annotate kvs " + store + " " + ANNOTATION
                        + "=" + plan + " --overwrite");
    }
}
