package dev.stator.node.antientropy;

import dev.stator.node.antientropy.ExchangeSchedule.Pair;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Liveness;
import dev.stator.ring.DiskId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Knows which owners may have acknowledged writes, together with hints, that this node has missed (PROTOCOL rule 48).
 * That is so from an interruption until the two nodes have compared the partition. A peer that was dead while all other
 * members were in reach does not count: it could acknowledge nothing. Pure.
 */
final class MissedWrites {
    private final Set<Pair> pairs = new HashSet<>();
    private boolean wereSeveralAway;
    private boolean wasOneDead;

    /** Takes a changed view, after the pairs that it has made due. */
    void viewChanged(ClusterView view, Set<Pair> due) {
        pairs.retainAll(due);
        List<DiskId> away = view.exceptions().keySet().stream()
                .filter(node -> view.isAdmitted(node) && !view.isReachable(node))
                .toList();
        wereSeveralAway = away.size() > 1 || away.size() == 1 && wereSeveralAway;
        wasOneDead = away.size() == 1 && (wasOneDead || view.liveness(away.get(0)) == Liveness.DEAD);
    }

    void peerReturned(Pair pair) {
        if (wereSeveralAway || !wasOneDead) {
            pairs.add(pair);
        }
    }

    /** This node has started, or its loop has stalled. */
    void selfReturned(Pair pair) {
        pairs.add(pair);
    }

    void compared(Pair pair) {
        pairs.remove(pair);
    }

    boolean mayBeAt(int partition, DiskId owner) {
        return !pairs.isEmpty() && pairs.contains(new Pair(partition, owner));
    }
}
