package dev.stator.node.kernel;

import dev.stator.node.message.DiskState;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.LinkSeen;
import dev.stator.node.view.MemberSeen;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Optional;

/**
 * The state of a node at one moment, for {@code /status}, {@code /readyz} and the ring pages of the admin port.
 * Immutable.
 *
 * @param holdsNeededHints see {@link Kernel#holdsNeededHints}
 * @param treePairsDue see {@link Kernel#treePairsDue}
 * @param members what gossip says of each
 * @param report what the planner of ring changes asks for
 * @param partitionBytes about how many bytes an owned partition takes on this node
 * @param quarantine why the node serves nothing, since its disk is damaged or went back in time (PROTOCOL rule 20)
 */
public record NodeStatus(
        String name,
        DiskId diskId,
        String clusterId,
        long incarnation,
        boolean isReady,
        List<String> notReadyBecause,
        Optional<ClusterView> view,
        List<HintedFor> hints,
        boolean holdsNeededHints,
        int treePairsDue,
        List<MemberSeen> members,
        TransferReport report,
        DiskUse disk,
        long partitionBytes,
        List<LinkSeen> links,
        Optional<Quarantine> quarantine) {

    /** @param advice what to do, by the state of the other owners */
    public record Quarantine(String reason, String advice) {}

    public DiskState diskState() {
        return view.map(now -> now.disk(diskId)).orElse(DiskState.OK);
    }

    public Optional<RingState> ring() {
        return view.map(ClusterView::ring);
    }

    public int owned() {
        return ring().map(r -> (int) r.placements().stream()
                        .filter(placement -> placement.owners().contains(diskId))
                        .count())
                .orElse(0);
    }
}
