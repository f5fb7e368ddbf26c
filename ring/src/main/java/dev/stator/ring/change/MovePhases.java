package dev.stator.ring.change;

import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes a move to its next phase when the nodes' reports prove that this is safe (PROTOCOL §3). {@link NewMoves} begins
 * a move as JOINT, in which the new owner copies the partition, and {@link NextRing} calls this in each later decision.
 *
 * <pre>
 * JOINT      → READ_NEW     the new owner has settled the ring and has filled all its partitions
 *            → STABLE(O)    the new owner is lost, quarantined or leaving, or it or its sources are out of reach
 * READ_NEW   → STABLE(O')   the old owner has settled the ring, or enough of the other old ones have
 *            → STABLE(O)    the disk of the new owner is gone
 *            → JOINT_BACK   the new owner is removed by force, and may still answer reads
 * JOINT_BACK → STABLE(O)    as from READ_NEW, with the sets exchanged
 * </pre>
 */
record MovePhases(MoveReadiness readiness, Limits limits, Obstacles obstacles) {
    /** Returns the next placement of a partition, or the same one if the move must wait. */
    Placement next(int partition, Placement now) {
        if (now.move().isEmpty()) {
            return now;
        }
        Placement.Move move = now.move().get();
        return switch (now.phase()) {
            case STABLE -> now;
            case JOINT -> readiness.isRemoved(move.to()) ? stable(now, now.owners()) : afterJoint(partition, now, move);
            case READ_NEW -> afterReadNew(now, move);
            case JOINT_BACK -> isSwitched(now.newOwners(), move.to(), move.from()) ? stable(now, now.owners()) : now;
        };
    }

    private Placement afterReadNew(Placement now, Placement.Move move) {
        if (readiness.isGone(move.to())) {
            return stable(now, now.owners());
        } else if (readiness.isRemoved(move.to())) {
            return next(now, Placement.Phase.JOINT_BACK);
        }
        return isSwitched(now.owners(), move.from(), move.to()) ? stable(now, now.newOwners()) : now;
    }

    private Placement afterJoint(int partition, Placement now, Placement.Move move) {
        boolean isFilled = readiness.isFilled(move.to(), partition);
        if (isFilled && readiness.isActive(move.to())) {
            return next(now, Placement.Phase.READ_NEW);
        }
        boolean isUnwanted =
                !readiness.isActive(move.to()) || readiness.isStranded(now.owners(), move.from(), move.to());
        if (isUnwanted && mayGoBack(now)) {
            return stable(now, now.owners());
        }
        if (isFilled) {
            return next(now, Placement.Phase.READ_NEW);
        }
        waitFor(move);
        return now;
    }

    private void waitFor(Placement.Move move) {
        Optional<MoveReadiness.Blocked> blocked = readiness.blockedReceiver(move.to());
        if (blocked.isEmpty() && !readiness.isRemoved(move.from()) && !readiness.hasSettled(move.from())) {
            blocked = Optional.of(new MoveReadiness.Blocked(readiness.whyNot(move.from()), move.from()));
        }
        obstacles.replicaWaits(
                blocked.map(MoveReadiness.Blocked::reason).orElse(Obstacle.Reason.MOVING),
                readiness.name(blocked.map(MoveReadiness.Blocked::diskId).orElse(move.to())));
    }

    /** Returns whether enough old owners are left. Otherwise only the new owner may have some acknowledged writes. */
    private boolean mayGoBack(Placement now) {
        return !readiness.isRemoved(now.move().orElseThrow().from())
                || readiness.left(now.owners()).size() >= limits.writeQuorum();
    }

    /**
     * Returns whether the old owners can no longer give any request a quorum. That is so when the leaving owner has
     * settled the ring, or so many others have that every quorum contains one of them. A removed owner may still be
     * alive, so its removal proves nothing.
     */
    private boolean isSwitched(List<DiskId> before, DiskId goes, DiskId comes) {
        if (readiness.isQuarantined(comes)) { // the data of the leaving owner may still be needed
            obstacles.replicaWaits(Obstacle.Reason.STORE_IN_DOUBT, readiness.name(comes));
            return false;
        }
        if (readiness.hasSettled(goes)) {
            return true;
        }
        List<DiskId> others = new ArrayList<>(readiness.left(before));
        others.remove(goes);
        int enough = Math.max(before.size() - limits.readQuorum() + 1, limits.writeQuorum());
        int needed = readiness.isRemoved(goes) ? Math.min(enough, others.size()) : enough;
        if (others.stream().filter(readiness::hasSettled).count() >= needed) {
            return true;
        }
        DiskId missing = readiness.isRemoved(goes)
                ? others.stream()
                        .filter(other -> !readiness.hasSettled(other))
                        .findFirst()
                        .orElseThrow()
                : goes;
        obstacles.replicaWaits(readiness.whyNot(missing), readiness.name(missing));
        return false;
    }

    private static Placement next(Placement now, Placement.Phase phase) {
        return new Placement(now.version() + 1, phase, now.owners(), now.move());
    }

    static Placement stable(Placement now, List<DiskId> owners) {
        return Placement.stable(now.version() + 1, owners);
    }
}
