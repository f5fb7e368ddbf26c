package dev.stator.node.coordinator;

import dev.stator.node.message.Fence;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.List;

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
}
