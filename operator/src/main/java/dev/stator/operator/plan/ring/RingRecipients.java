package dev.stator.operator.plan.ring;

import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Chooses the nodes that the operator sends a ring to: all that have none yet, and a few others, which pass it on.
 * Nodes that do not answer get it from the others, or later.
 */
public final class RingRecipients {
    private static final int OTHERS_MAX = 3;

    private RingRecipients() {}

    /** Returns the recipients of a new ring. */
    public static List<String> of(Observed seen, RingState ring) {
        return of(seen, Members.names(ring));
    }

    /** @param nodes that lack the ring */
    public static List<String> of(Observed seen, Collection<String> nodes) {
        List<String> recipients = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (String node : nodes.stream().sorted().toList()) {
            NodeReport report = seen.reports().get(node);
            if (report != null) {
                (report.epoch().equals(RingEpoch.NONE) ? recipients : others).add(node);
            }
        }
        others.stream().limit(OTHERS_MAX).forEach(recipients::add);
        return recipients;
    }
}
