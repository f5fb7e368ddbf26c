package dev.stator.e2e.k8s;

import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells which members of a ring own a partition together, before or after a move. */
final class CoOwners {
    private final RingState ring;
    private final Map<String, Set<String>> nodes = new HashMap<>();
    private final Map<String, Set<String>> lostDisks = new HashMap<>();

    CoOwners(RingState ring) {
        this.ring = ring;
        for (Placement placement : ring.placements()) {
            add(placement.owners());
            if (!placement.newOwners().equals(placement.owners())) {
                add(placement.newOwners());
            }
        }
        nodes.forEach((node, others) -> others.remove(node));
    }

    private void add(List<DiskId> owners) {
        for (DiskId owner : owners) {
            for (DiskId other : owners) {
                if (!other.equals(owner) && !ring.removed().contains(owner)) {
                    (ring.removed().contains(other) ? lostDisks : nodes)
                            .computeIfAbsent(name(owner), node -> new HashSet<>())
                            .add(name(other));
                }
            }
        }
    }

    private String name(DiskId disk) {
        return ring.member(disk).orElseThrow().name();
    }

    RingState ring() {
        return ring;
    }

    /** Returns the other nodes whose present disks share a partition with this node. */
    Set<String> of(String node) {
        return nodes.getOrDefault(node, Set.of());
    }

    /** Returns the nodes whose removed disks still share a partition with this node. */
    Set<String> lostDisksOf(String node) {
        return lostDisks.getOrDefault(node, Set.of());
    }
}
