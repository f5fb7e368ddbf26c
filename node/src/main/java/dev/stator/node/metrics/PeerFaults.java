package dev.stator.node.metrics;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.message.DiskState;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Liveness;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives from a node's view which peers have a fault, and what that leaves of the quorums. Alerts rest on both. */
final class PeerFaults {
    /**
     * Each node names only so many peers, those that follow it in the order of disk IDs. So the loss of a zone causes
     * few series for each node, and the nodes together still name every peer.
     */
    static final int NAMED_MAX = 16;

    enum Cause {
        UNREACHABLE,
        QUARANTINED,
        DISK_LOST,
        SLOW
    }

    record Fault(String peer, Cause cause) {}

    private final ClusterView view;
    private final Set<DiskId> present;

    PeerFaults(ClusterView view) {
        this.view = view;
        this.present =
                view.ring().members().keySet().stream().filter(view::isAdmitted).collect(Collectors.toSet());
    }

    /** Returns the members that may own data: no disk that was replaced, and no node that has left. */
    Set<DiskId> present() {
        return present;
    }

    List<Fault> named() {
        boolean slowMarksCount = view.slowMarksCount(present);
        return view.ring().members().values().stream()
                .filter(member ->
                        member.state() != Member.State.LEFT && !member.id().equals(view.self()))
                .sorted(Comparator.comparing((Member member) -> member.id().compareTo(view.self()) < 0)
                        .thenComparing(Member::id))
                .flatMap(member ->
                        cause(member.id(), slowMarksCount).map(cause -> new Fault(member.name(), cause)).stream())
                .distinct() // a node may have lost two disks
                .limit(NAMED_MAX)
                .toList();
    }

    private Optional<Cause> cause(DiskId peer, boolean slowMarksCount) {
        if (!present.contains(peer)) {
            return Optional.of(Cause.DISK_LOST);
        } else if (view.liveness(peer) != Liveness.ALIVE || !view.standing(peer).isConnected()) {
            return Optional.of(Cause.UNREACHABLE);
        } else if (view.disk(peer) == DiskState.IN_DOUBT) {
            return Optional.of(Cause.QUARANTINED);
        }
        return Optional.of(Cause.SLOW).filter(slow -> slowMarksCount && view.isSlow(peer));
    }

    /** Returns the number of partitions of which this node reaches too few nodes for a read or for a write. */
    long partitionsWithoutQuorum(StoreSettings settings, boolean isQuarantined) {
        Set<DiskId> reached = present.stream()
                .filter(diskId -> diskId.equals(view.self()) ? !isQuarantined : view.isReachable(diskId))
                .collect(Collectors.toSet());
        boolean isStrict = settings.quorum() == StoreSettings.QuorumMode.STRICT;
        long lacking = 0;
        for (Placement placement : view.ring().placements()) {
            long owners = placement.readers().stream().filter(reached::contains).count();
            boolean hasQuorum =
                    owners >= settings.readQuorum() && (isStrict ? owners : reached.size()) >= settings.writeQuorum();
            lacking += hasQuorum ? 0 : 1;
        }
        return lacking;
    }
}
