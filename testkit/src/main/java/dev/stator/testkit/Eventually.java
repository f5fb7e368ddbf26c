package dev.stator.testkit;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for conditions and answers. This is for slow machines, not for wrong answers. */
public final class Eventually {
    /** Ends a test that hangs. A busy machine may take many times as long as an idle one. */
    public static final int GUARD_SECONDS = 300;

    /** The guard on Kubernetes, whose pods share their processors with the whole cluster. */
    public static final int KUBERNETES_GUARD_SECONDS = 600;

    private Eventually() {}

    /** Repeats a request, and returns the first answer of this type. */
    public static <T> T of(String what, Callable<T> asked, Class<? extends T> wanted) {
        return await(what).until(asked, wanted::isInstance);
    }

    /** Begins to wait for a condition, which is checked at once and then five times a second. */
    public static ConditionFactory await(String what) {
        return within(GUARD_SECONDS, what);
    }

    /** Begins to wait for a condition that reads objects of Kubernetes, which starts no process. */
    public static ConditionFactory inKubernetes(String what) {
        return within(KUBERNETES_GUARD_SECONDS, what)
                .pollInterval(Duration.ofMillis(500))
                .dontCatchUncaughtExceptions(); // the handler is global, and tests run at the same time
    }

    /** Begins to wait for a condition that runs {@code kubectl}, which takes processor time from the nodes. */
    public static ConditionFactory byKubectl(String what) {
        return inKubernetes(what).pollInterval(Duration.ofSeconds(3));
    }

    /** Begins to wait with a limit of its own. Only a test with the tag "alone" may choose one below the guard. */
    public static ConditionFactory within(long seconds, String what) {
        return Awaitility.await(what)
                .atMost(Duration.ofSeconds(seconds))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200));
    }
}
