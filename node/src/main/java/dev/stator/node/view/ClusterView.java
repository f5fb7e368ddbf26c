package dev.stator.node.view;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.Fence;
import dev.stator.node.message.PartitionRequest;
import dev.stator.node.message.Reply;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What this node sees of the cluster: the ring, and which nodes are alive, reachable, slow or full. The protocols route
 * by it. It is immutable: {@code Kernel} gives all shards a new one after each change.
 *
 * @param exceptions the standing of each node that is not {@link Standing#GOOD}: few, also in a large cluster
 * @param isClockOff whether this node's clock is too far from the others' to stamp writes (PROTOCOL rule 17)
 */
public record ClusterView(DiskId self, RingState ring, Map<DiskId, Standing> exceptions, boolean isClockOff) {
    /** Within a data centre, the order of the ring is worth more than a millisecond. */
    private static final int NEAR_MILLIS = 5;

    private static final double ALIKE = 1.25;

    public ClusterView {
        exceptions = Map.copyOf(exceptions);
    }

    public static ClusterView of(DiskId self, RingState ring) {
        return new ClusterView(self, ring, Map.of(), false);
    }

    /** A removed node is gone for ever, even if it still owns partitions until others have taken its place. */
    public Standing standing(DiskId diskId) {
        return ring.removed().contains(diskId) ? Standing.GONE : exceptions.getOrDefault(diskId, Standing.GOOD);
    }

    public Liveness liveness(DiskId diskId) {
        return diskId.equals(self) ? Liveness.ALIVE : standing(diskId).liveness();
    }

    /** Is the node likely to answer? Such nodes are asked first. */
    public boolean isReachable(DiskId diskId) {
        return diskId.equals(self) || standing(diskId).isReachable();
    }

    /**
     * Can a put count on the node? Not if it is dead, removed, quarantined or full, or has left. A suspect is usable.
     */
    public boolean isUsable(DiskId diskId) {
        return (diskId.equals(self)
                        ? disk(diskId).takesWrites()
                        : standing(diskId).isUsable())
                && isAdmitted(diskId);
    }

    /** Can a delete count on the node? Full disks still take deletes (PROTOCOL §5). */
    public boolean isUsableForDeletes(DiskId diskId) {
        return (diskId.equals(self)
                        ? disk(diskId).takesDeletes()
                        : standing(diskId).isUsableForDeletes())
                && isAdmitted(diskId);
    }

    /** Does the disk have so much room that hints go to this node first (PROTOCOL §5)? */
    public boolean hasAmpleRoom(DiskId diskId) {
        return disk(diskId) == DiskState.OK;
    }

    /** Does the node coordinate puts, by its disk state? If not, it answers NOT_ME (PROTOCOL rule 8). */
    public boolean coordinatesPuts(DiskId diskId) {
        return disk(diskId).compareTo(DiskState.SCARCE) < 0;
    }

    /** Is the node alive but much slower than its peers? Such nodes are asked last. */
    public boolean isSlow(DiskId diskId) {
        return standing(diskId).isSlow();
    }

    /**
     * Do the marks of slow nodes among {@code disks} count? Not if more than half are marked: there is no fast
     * majority to compare them with, and the few others would get all requests.
     */
    public boolean slowMarksCount(Collection<DiskId> disks) {
        int slow = 0;
        if (!exceptions.isEmpty()) {
            for (DiskId diskId : disks) {
                slow += isSlow(diskId) ? 1 : 0;
            }
        }
        return 2 * slow <= disks.size();
    }

    public DiskState disk(DiskId diskId) {
        return standing(diskId).disk();
    }

    /** Is the node a member that has neither left nor been removed? */
    public boolean isAdmitted(DiskId diskId) {
        Member member = ring.members().get(diskId);
        return member != null
                && member.state() != Member.State.LEFT
                && !ring.removed().contains(diskId);
    }

    /** Does the ring have more members than a key has owners? Otherwise no hint counts for a write. */
    public boolean hasFallbacks() {
        return ring.members().size() > ring.factor();
    }

    public Placement placementOf(Key key) {
        return ring.placement(ring.partitionOf(key));
    }

    /** The fence of a request about a partition with this placement. */
    public Fence fence(Placement placement) {
        return new Fence(ring.epoch().number(), placement.version());
    }

    /** Why this node cannot answer the question: one of both nodes has an older placement. Null if it can. */
    public Reply.@Nullable Reason reasonAgainst(PartitionRequest question) {
        if (question.fence().epoch() > ring.epoch().number()) {
            return Reply.Reason.BEHIND;
        }
        int version = ring.placement(question.partition()).version();
        return version == question.fence().placementVersion() ? null : Reply.Reason.STALE_EPOCH;
    }

    /** Does the same for a question that this node answers only if reads ask it. */
    public Reply.@Nullable Reason reasonAgainstReading(PartitionRequest question) {
        Reply.Reason older = reasonAgainst(question);
        boolean isAsked = ring.placement(question.partition()).readers().contains(self);
        return older != null || isAsked ? older : Reply.Reason.NOT_OWNER;
    }

    /** Returns the other nodes: first those in reach, the nearest first, then slow ones, then all others. */
    public List<DiskId> othersByReach(List<DiskId> disks, ToIntFunction<DiskId> roundTripMillis) {
        List<DiskId> order = new ArrayList<>(disks.size());
        List<DiskId> slow = new ArrayList<>(0);
        List<DiskId> outOfReach = new ArrayList<>(0);
        boolean slowMarksCount = slowMarksCount(disks);
        for (DiskId diskId : disks) {
            if (!diskId.equals(self)) {
                boolean isSlow = slowMarksCount && isSlow(diskId);
                (!isReachable(diskId) ? outOfReach : isSlow ? slow : order).add(diskId);
            }
        }
        List<DiskId> all = nearestFirst(order, roundTripMillis);
        all.addAll(slow);
        all.addAll(outOfReach);
        return all;
    }

    public ClusterView with(DiskId diskId, Standing standing) {
        if (standing(diskId).equals(standing)) {
            return this;
        }
        Map<DiskId, Standing> next = new HashMap<>(exceptions);
        if (standing.equals(Standing.GOOD)) {
            next.remove(diskId);
        } else {
            next.put(diskId, standing);
        }
        return new ClusterView(self, ring, next, isClockOff);
    }

    /** Returns the view in which all nodes are alive and connected, and their disks are as full as in this one. */
    public ClusterView withAllInReach() {
        Map<DiskId, Standing> next = new HashMap<>();
        exceptions.forEach((diskId, standing) ->
                next.put(diskId, new Standing(Liveness.ALIVE, true, standing.isSlow(), standing.disk())));
        return new ClusterView(self, ring, next, isClockOff);
    }

    /**
     * Puts near nodes before far ones, such as those in other zones and regions. Nodes at about the same distance keep
     * their order, which spreads the load over them. Pure.
     */
    static List<DiskId> nearestFirst(List<DiskId> disks, ToIntFunction<DiskId> roundTripMillis) {
        List<DiskId> order = new ArrayList<>(disks.size());
        List<DiskId> rest = disks;
        while (!rest.isEmpty()) {
            int nearest = Integer.MAX_VALUE;
            for (DiskId diskId : rest) {
                nearest = Math.min(nearest, roundTripMillis.applyAsInt(diskId));
            }
            double limit = Math.max(NEAR_MILLIS, ALIKE * nearest);
            List<DiskId> farther = new ArrayList<>(0);
            for (DiskId diskId : rest) {
                (roundTripMillis.applyAsInt(diskId) <= limit ? order : farther).add(diskId);
            }
            rest = farther;
        }
        return order;
    }
}
