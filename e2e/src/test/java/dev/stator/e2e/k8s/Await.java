package dev.stator.e2e.k8s;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for conditions. The only limit is a guard against hangs, since the cluster shares its processors. */
final class Await {
    static final int SECONDS_MAX = 600;

    /** The same guard as an option of {@code kubectl}. */
    static final String TIMEOUT = "--timeout=" + SECONDS_MAX + "s";

    private Await() {}

    /** Begins to wait for a condition that reads objects, which starts no process. */
    static ConditionFactory of(String what) {
        return Awaitility.await(what)
                .atMost(Duration.ofSeconds(SECONDS_MAX))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .dontCatchUncaughtExceptions(); // the handler is global, and tests run at the same time
    }

    /** Begins to wait for a condition that runs {@code kubectl}, which takes processor time from the nodes. */
    static ConditionFactory ofCommand(String what) {
        return of(what).pollInterval(Duration.ofSeconds(3));
    }
}
