package dev.stator.e2e;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Repeats a request until its answer has the expected type. This is for slow machines, not for wrong answers. */
final class Eventually {
    /** Ends a test that hangs. A busy machine may take many times as long as an idle one. */
    static final int GUARD_SECONDS = 300;

    private Eventually() {}

    /** @return the first answer of this type */
    static <T> T of(String what, Callable<T> asked, Class<? extends T> wanted) {
        return await(what).until(asked, wanted::isInstance);
    }

    /** Begins to wait for a condition, which is checked at once and then five times a second. */
    static ConditionFactory await(String what) {
        return within(GUARD_SECONDS, what);
    }

    /** Begins to wait with a limit of its own. Only a test with the tag "alone" may choose one below the guard. */
    static ConditionFactory within(long seconds, String what) {
        return Awaitility.await(what)
                .atMost(Duration.ofSeconds(seconds))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200));
    }
}
