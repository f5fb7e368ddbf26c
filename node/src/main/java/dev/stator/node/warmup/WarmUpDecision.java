package dev.stator.node.warmup;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.Optional;
import java.util.Set;

/** Decides whether a store can do without a node while that node warms up. Pure. */
final class WarmUpDecision {
    private WarmUpDecision() {}

    /**
     * Returns why the node must serve clients at once; empty if it may warm up.
     *
     * @param readyBefore the peers that served clients when this node started. Nodes that start together do not wait
     *     for each other, so a whole store starts without a warm-up.
     */
    static Optional<String> reasonToServe(ClusterView view, StoreSettings settings, Set<DiskId> readyBefore) {
        if (readyBefore.stream().noneMatch(peer -> isOtherInReach(view, peer))) {
            return Optional.of("no other node is known to be ready");
        }
        int quorum = Math.max(settings.readQuorum(), settings.writeQuorum());
        for (Placement placement : view.ring().placements()) {
            if (placement.owners().contains(view.self())
                    && placement.owners().stream()
                                    .filter(owner -> isOtherInReach(view, owner))
                                    .count()
                            < quorum) {
                return Optional.of("a partition needs this node for its quorum");
            }
        }
        return Optional.empty();
    }

    /** A suspect counts, since this node's first TLS handshake with a peer can take longer than its first probe. */
    private static boolean isOtherInReach(ClusterView view, DiskId node) {
        return !node.equals(view.self())
                && view.isAdmitted(node)
                && view.standing(node).isReachableOrSuspect();
    }
}
