package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Reply;
import dev.stator.node.port.Telemetry;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import java.util.Optional;

/** Why a node leaves a write to another one, before anything is done (PROTOCOL rule 8). Pure. */
enum Reluctance {
    /** It leaves renewals and writes that need a stamp, unless no other node is left (PROTOCOL rules 17 and 41). */
    WRONG_CLOCK(Reply.Reason.CLOCK, Telemetry.Counter.CLOCK_OFF),
    /**
     * It leaves puts, and never deletes. Until its disk is full, it still takes its turn for nested patches, and the
     * puts that all others have refused.
     */
    LITTLE_SPACE(Reply.Reason.DISK_FULL, Telemetry.Counter.DISK_SCARCE);

    final Reply.Reason reason;
    final Telemetry.Counter counter;

    Reluctance(Reply.Reason reason, Telemetry.Counter counter) {
        this.reason = reason;
        this.counter = counter;
    }

    /** Returns nothing if the node coordinates the write. */
    static Optional<Reluctance> of(CoordinatorSettings settings, ClusterView view, ClientWrite write, Attempt attempt) {
        boolean needsClock = settings.keepsLastOnly() || write.operation().renews();
        if (needsClock && view.isClockOff() && !attempt.isLast()) {
            return Optional.of(WRONG_CLOCK);
        }
        DiskId self = settings.self();
        boolean hasRoom = view.coordinatesPuts(self)
                || view.disk(self).takesWrites() && (attempt.isLast() || write.isNestedPatch());
        return write.isDelete() || hasRoom ? Optional.empty() : Optional.of(LITTLE_SPACE);
    }
}
