package dev.stator.operator.plan.ring;

import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.change.Obstacle;
import dev.stator.ring.change.Progress;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a change of the ring.
 *
 * @param hold what the change waits for. While its next step is taken, only what a person has to do
 */
public record RingProgress(Progress replicas, Optional<Hold> hold) {
    /** Whether a person has to approve the change before it begins. */
    public boolean isUnapproved() {
        return hold.filter(why -> why.reason() == Reason.ApprovalNeeded).isPresent();
    }

    static RingProgress of(Progress replicas, List<Obstacle> obstacles) {
        return new RingProgress(replicas, obstacles.stream().findFirst().map(RingProgress::hold));
    }

    /** The progress while the next step is taken. */
    static RingProgress going(Progress replicas, List<Obstacle> obstacles) {
        RingProgress all = of(replicas, obstacles);
        return new RingProgress(replicas, all.hold().filter(Hold::isWarning));
    }

    static Hold hold(Obstacle obstacle) {
        return new Hold(
                reason(obstacle.reason()), obstacle.message(), obstacle.reason().isWarning());
    }

    private static Reason reason(Obstacle.Reason reason) {
        return switch (reason) {
            case RING_IS_OLD -> Reason.RingIsOld;
            case STORE_TWICE -> Reason.StoreTwice;
            case DATA_LOST -> Reason.DataLost;
            case REMOVED_STORE_RETURNED -> Reason.RemovedStoreReturned;
            case DISK_EXCHANGED -> Reason.DiskExchanged;
            case TOO_FEW_STORES -> Reason.TooFewStores;
            case STORE_IN_DOUBT -> Reason.StoreInDoubt;
            case DISK_FILLING -> Reason.DiskFilling;
            case STORE_SILENT -> Reason.StoreSilent;
            case STORES_NOT_REPORTED -> Reason.StoresNotReported;
            case STORE_LEAVING -> Reason.StoreLeaving;
            case STORE_BEHIND -> Reason.StoreBehind;
            case MOVING -> Reason.Moving;
        };
    }
}
