package dev.stator.operator.plan.ring;

import dev.stator.operator.plan.model.Hold;
import dev.stator.ring.change.Obstacle;
import dev.stator.ring.change.Progress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The progress of a change of the ring.
 *
 * @param hold what the change waits for. While its next step is taken, only what a person has to do
 */
public record RingProgress(Progress replicas, Optional<Hold> hold) {
    /** Whether a person has to approve the change before it begins. */
    public boolean isUnapproved() {
        return hold.filter(why -> why.reason().equals(PlanApproval.NEEDED)).isPresent();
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
                word(obstacle.reason()), obstacle.message(), obstacle.reason().isWarning());
    }

    /** {@code STORE_SILENT} becomes "StoreSilent". */
    private static String word(Obstacle.Reason reason) {
        StringBuilder word = new StringBuilder();
        for (String part : reason.name().split("_", -1)) {
            word.append(part.charAt(0)).append(part.substring(1).toLowerCase(Locale.ROOT));
        }
        return word.toString();
    }
}
