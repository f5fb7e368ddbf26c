package dev.stator.e2e.large;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Waits for conditions, each for {@code limit} at most, and tells now and then what is missing. The benchmarks are
 * programs that run without the test kit, so this takes the place of its {@code Eventually}.
 */
public record Waiting(Duration limit) {
    private static final long POLL_MILLIS_MIN = 100;
    private static final long POLL_MILLIS_MAX = 1_000;
    private static final long PROGRESS_MILLIS = 30_000;

    /** Something to wait for. */
    public interface Condition {
        /** Returns what is still missing; empty if the condition holds. */
        Optional<String> obstacle() throws IOException, InterruptedException;
    }

    public Waiting {
        if (limit.isNegative() || limit.isZero()) {
            throw new IllegalArgumentException("--wait-minutes must be 1 or more");
        }
    }

    public static Optional<String> unless(boolean holds, String obstacle) {
        return holds ? Optional.empty() : Optional.of(obstacle);
    }

    /** Asks more rarely as time passes, since each question costs the nodes work that is measured. */
    public void until(String what, Condition condition) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        long told = 0;
        for (Optional<String> obstacle = condition.obstacle(); obstacle.isPresent(); obstacle = condition.obstacle()) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
            if (millis > limit.toMillis()) {
                throw new JobFailure("waited " + millis / 1000 + " s for " + what + ": " + obstacle.get());
            }
            if (millis - told > PROGRESS_MILLIS) {
                told = millis;
                Progress.say("waiting for %s since %d s: %s", what, millis / 1000, obstacle.get());
            }
            Thread.sleep(Math.max(POLL_MILLIS_MIN, Math.min(POLL_MILLIS_MAX, millis / 30)));
        }
    }
}
