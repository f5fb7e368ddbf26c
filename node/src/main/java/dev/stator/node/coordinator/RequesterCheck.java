package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import java.util.OptionalLong;

/**
 * Lets a write go on only if its {@link Requester} was seen a moment ago (PROTOCOL rule 8). The usual write is that
 * quick, and costs no check. Where the checks themselves take longer, each one doubles the time that is allowed, so
 * that a slow node still writes. For one operation, on one loop.
 */
final class RequesterCheck {
    private static final int DOUBLINGS_MAX = 3;

    private final Requester requester;
    private final Telemetry telemetry;
    private int checks;

    RequesterCheck(Requester requester, Telemetry telemetry) {
        this.requester = requester;
        this.telemetry = telemetry;
    }

    /** Is the requester known to wait? Otherwise the operation calls {@link #check}. */
    boolean isCertain() {
        OptionalLong unseen = requester.unseenMillis();
        int doublings = Math.clamp(checks - 1, 0, DOUBLINGS_MAX);
        return unseen.isPresent() && unseen.getAsLong() <= ClientWrite.UNSEEN_MILLIS_MAX << doublings;
    }

    /** Runs {@code gone} if the requester has given up, and otherwise {@code again} once more is known. */
    void check(Runnable again, Runnable gone) {
        if (requester.unseenMillis().isEmpty()) {
            telemetry.count(Telemetry.Counter.WRITE_ABANDONED);
            gone.run();
        } else {
            checks++;
            requester.check(again);
        }
    }
}
