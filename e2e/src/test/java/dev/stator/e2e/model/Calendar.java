package dev.stator.e2e.model;

import static java.time.Duration.ofMillis;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The times at which the values of a story expire. The nodes run on this machine, so they have the clock of the test.
 *
 * <p>Values expire between steps, and all that expire soon do so at one time. A step that is too near that time waits
 * for it first. A step that still runs into it ends the story without a verdict.
 */
final class Calendar {
    enum Lifetime {
        FOREVER,
        HOUR,
        DAY,
        MOMENT;

        Lifetime orFinite() {
            return this == FOREVER ? DAY : this;
        }
    }

    /**
     * How soon the values of a story expire.
     *
     * @param moment the shortest lifetime, in which several steps must fit
     * @param step how long a step usually takes at most
     * @param margin how long before its time a step may take a value for expired
     */
    record Pace(Duration moment, Duration step, Duration margin) {
        static final Pace OF_REQUESTS = new Pace(ofMillis(300), ofMillis(100), Duration.ZERO);
        static final Pace OF_COMMANDS = new Pace(ofMillis(2_500), ofMillis(500), ofMillis(1_000));
    }

    /** A TTL counts from when a node gets the request, so its end is known only as well as that time is. */
    private static final Duration SAME_TIME = Duration.ofSeconds(1);

    private static final Duration STEP_MAX = Duration.ofSeconds(5);

    private final Pace pace;
    private final Instant inAnHour =
            Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofHours(1));
    private final Instant inADay = inAnHour.plus(Duration.ofHours(23));
    private Instant soon = Value.NEVER;
    private Instant stepBegan = Instant.now();

    Calendar(Pace pace) {
        this.pace = pace;
    }

    /** Returns the time of the model, which stands still during a step. */
    Instant now() {
        return stepBegan;
    }

    Instant endOf(Lifetime lifetime) {
        if (lifetime == Lifetime.MOMENT && soon.equals(Value.NEVER)) {
            soon = Instant.now().truncatedTo(ChronoUnit.MILLIS).plus(pace.moment());
        }
        return switch (lifetime) {
            case FOREVER -> Value.NEVER;
            case HOUR -> inAnHour;
            case DAY -> inADay;
            case MOMENT -> soon;
        };
    }

    /** Returns the end of a lifetime that a time from the store stands for, or else that time itself. */
    Instant recognise(Instant time) {
        for (Instant end : List.of(inAnHour, inADay, soon)) {
            Duration apart = Duration.between(end, time).abs();
            if (apart.compareTo(SAME_TIME) < 0) {
                return end;
            } else if (apart.compareTo(STEP_MAX) < 0) {
                throw new Story.TooSlow("a request with a TTL arrived late");
            }
        }
        return time;
    }

    /** Does the same for a time that is rounded up to a second. */
    Instant recogniseRounded(Instant time) {
        return recognise(time.minusMillis(999));
    }

    /** Begins a step, and returns whether it has waited for values to expire. */
    boolean beginStep(boolean awaitsExpiry) {
        boolean waits = !soon.equals(Value.NEVER)
                && (awaitsExpiry || !isBeforeExpiry(Instant.now().plus(pace.step())));
        if (waits) {
            while (Instant.now().isBefore(soon.plusMillis(20))) {
                LockSupport.parkNanos(ofMillis(5).toNanos());
            }
            soon = Value.NEVER;
        }
        stepBegan = Instant.now();
        return waits;
    }

    /** Returns whether the model still knows which values have expired, and when the others will. */
    boolean isStepInTime() {
        return isBeforeExpiry(Instant.now()) && Instant.now().isBefore(stepBegan.plus(STEP_MAX));
    }

    private boolean isBeforeExpiry(Instant time) {
        return time.plus(pace.margin()).isBefore(soon);
    }
}
