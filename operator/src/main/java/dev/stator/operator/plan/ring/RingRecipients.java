package dev.stator.operator.plan.ring;

import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the nodes that the operator sends a ring to: those that have none yet, and a few others, which pass it on.
 * Nodes that do not answer get it from the others, or later.
 */
public final class RingRecipients {
    private static final int OTHERS_MAX = 3;

    /** A large ring has megabytes, and the pass waits until each recipient has it. The next pass sends it to more. */
    private static final int WITHOUT_RING_MAX = 64;

    private RingRecipients() {}

    /** Returns the recipients of a new ring. */
    public static List<String> of(Observed seen, RingState ring) {
        return of(seen, Members.names(ring));
    }

    /** @param nodes that lack the ring */
    public static List<String> of(Observed seen, Collection<String> nodes) {
        List<String> withoutRing = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (String node : nodes.stream().sorted().toList()) {
            NodeReport report = seen.reports().get(node);
            if (report != null) {
                (report.epoch().equals(RingEpoch.NONE) ? withoutRing : others).add(node);
            }
        }
        return Stream.concat(
                        withoutRing.stream().limit(WITHOUT_RING_MAX),
                        others.stream().limit(OTHERS_MAX))
                .toList();
    }
}
