package dev.stator.node.view;

import dev.stator.ring.DiskId;
import java.util.List;

/**
 * How far the cluster is in the proof that nothing old is left anywhere (PROTOCOL rule 14), as this node has heard.
 *
 * @param adopted the sweep number that this node has adopted
 * @param drained the largest number that every present member reports as drained
 * @param behind some of the members that report no larger number, and so delay purges
 */
public record SweepSeen(long adopted, long drained, List<DiskId> behind) {
    public static final SweepSeen NONE = new SweepSeen(0, 0, List.of());

    public SweepSeen {
        behind = List.copyOf(behind);
    }
}
