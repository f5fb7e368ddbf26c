package dev.stator.node.coordinator;

import dev.stator.node.message.Fence;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.List;
import java.util.stream.Stream;

/** The view of the cluster and the placement of the key under which an operation sends its requests. */
record Route(ClusterView view, Placement placement) {
    Fence fence() {
        return view.fence(placement);
    }

    /** Does no other node have a copy, except by a move? */
    boolean hasOneOwner() {
        return placement.owners().size() == 1;
    }

    List<DiskId> readers() {
        return placement.readers();
    }

    /**
     * The owners that may apply the nested patches of the key, in the order in which they take over (PROTOCOL rule 41).
     * All nodes must choose the same one, so neither distance nor slowness counts.
     */
    Stream<DiskId> ownersInTurn() {
        return readers().stream().filter(this::takesTurn);
    }

    boolean takesTurn(DiskId owner) {
        return view.isReachable(owner) && view.disk(owner).takesWrites();
    }

    /** In their order before a move. */
    Stream<DiskId> otherOwnersInReach() {
        return placement.owners().stream().filter(owner -> !owner.equals(view.self()) && view.isReachable(owner));
    }
}
