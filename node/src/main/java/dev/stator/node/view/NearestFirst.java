package dev.stator.node.view;

import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Puts near nodes before far ones, such as those in other zones and regions. Nodes at about the same distance keep
 * their order, which spreads the load over them. Pure.
 */
final class NearestFirst {
    /** Within a data centre, the order of the ring is worth more than a millisecond. */
    private static final int NEAR_MILLIS = 5;

    private static final double ALIKE = 1.25;

    private NearestFirst() {}

    static List<DiskId> order(List<DiskId> disks, ToIntFunction<DiskId> roundTripMillis) {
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
