package dev.stator.ring.change;

import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes that a store should have, from the resource's pools or a local manifest, and the disks that are lost.
 *
 * <p>A disk whose node reports a new one need not be listed here: {@link RingChange} detects that by itself.
 *
 * @param nodes all wanted nodes; a member that is not among them leaves
 * @param lost members whose process and disk are certainly gone. A lost member stays in the ring while it is the last
 *     owner of a partition
 * @param forced members that a person removes by force: a partition without another owner starts empty
 */
public record Target(List<Node> nodes, Set<DiskId> lost, Set<DiskId> forced) {

    /**
     * A wanted node.
     *
     * @param name the name of its pod or process
     * @param weight its capacity, relative to that of other nodes; a node of weight 0 runs, and owns nothing
     * @param disk the disk that the node reports; empty while it does not answer. A member without a report keeps its
     *     place
     */
    public record Node(String name, int weight, Optional<Disk> disk) {}

    /** The disk that a running node reports, and where the node is. */
    public record Disk(DiskId diskId, String zone, Endpoint endpoint) {}

    public Target {
        nodes = List.copyOf(nodes);
        lost = Set.copyOf(lost);
        forced = Set.copyOf(forced);
    }
}
