package dev.stator.node.coordinator;

import dev.stator.node.port.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a {@link ReadBeforeWrite} does while answers are missing. Pure. It has three times:
 *
 * <ol>
 *   <li>At each <i>round</i>, the silent nodes are asked again. Rounds begin at the hedge time.
 *   <li>Its <i>patience</i> begins when the write could first go on without the missing answers. After it, the write
 *       goes on.
 *   <li>At the <i>end</i> of the phase, the write goes on if it may, and is refused otherwise. In a short turn it goes
 *       on only with enough answers, since the forwarding node can give it a longer turn.
 * </ol>
 */
final class ReadBeforeWriteTimes {
    /** The phase ends so much before its time, so that the refusal reaches a forwarding node that still waits. */
    private static final long MARGIN_MILLIS_MAX = 100;

    enum Step {
        GO_ON,
        REFUSE,
        ASK_AGAIN,
        WAIT
    }

    private final boolean isShortTurn;
    private final Clock.Ticks endsAt;
    private Clock.@Nullable Ticks roundAt;
    private Clock.@Nullable Ticks patienceEndsAt;

    /**
     * @param turnMillis the time until {@code startBy}
     * @param remainingMillis the time until the deadline of the write
     */
    ReadBeforeWriteTimes(Clock.Ticks startBy, long turnMillis, long remainingMillis) {
        this.isShortTurn = 2 * turnMillis < remainingMillis;
        long marginMillis = isShortTurn ? turnMillis / 4 : Math.min(MARGIN_MILLIS_MAX, turnMillis / 10);
        this.endsAt = startBy.plusMillis(-marginMillis);
    }

    boolean haveRoundsBegun() {
        return roundAt != null;
    }

    void nextRoundAt(Clock.Ticks time) {
        roundAt = time;
    }

    boolean hasPatienceBegun() {
        return patienceEndsAt != null;
    }

    void patienceEndsAt(Clock.Ticks time) {
        patienceEndsAt = time;
    }

    /**
     * @param mayGoOn whether the write could go on without the missing answers
     * @param isEnough whether as many owners have answered as it has wanted
     */
    Step step(Clock.Ticks now, boolean mayGoOn, boolean isEnough) {
        boolean hasEnded = now.millisUntil(endsAt) <= 0;
        boolean goesOnAtEnd = !isShortTurn || isEnough;
        if (mayGoOn && (millisUntil(now, patienceEndsAt) <= 0 || hasEnded && goesOnAtEnd)) {
            return Step.GO_ON;
        }
        if (hasEnded) {
            return Step.REFUSE;
        }
        return millisUntil(now, roundAt) <= 0 ? Step.ASK_AGAIN : Step.WAIT;
    }

    /** Returns the time until the step may be another one than {@code WAIT}. */
    long waitMillis(Clock.Ticks now, boolean mayGoOn) {
        long millis = Math.min(millisUntil(now, roundAt), now.millisUntil(endsAt));
        return mayGoOn ? Math.min(millis, millisUntil(now, patienceEndsAt)) : millis;
    }

    private static long millisUntil(Clock.Ticks now, Clock.@Nullable Ticks time) {
        return time == null ? Long.MAX_VALUE : now.millisUntil(time);
    }
}
