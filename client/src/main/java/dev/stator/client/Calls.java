package dev.stator.client;

import io.netty.channel.EventLoop;
import java.util.random.RandomGenerator;

/** What the calls of one client share. All methods run on one loop. */
record Calls(
        ClientConfig config, Nodes nodes, EventLoop loop, ClientClock clock, RandomGenerator random, Outage outage) {
    long now() {
        return clock.nanos();
    }

    /** Returns the attempts of an operation whose time begins now. */
    Attempts attempts(RetryBudget budget) {
        return attempts(budget, outage);
    }

    /**
     * Returns a single round of attempts, which says nothing of an outage: that of a batch, or of the ring.
     *
     * @param hasNodeAnswered whether a node has answered such a request before
     */
    Attempts oneRound(RetryBudget budget, boolean hasNodeAnswered) {
        Outage own = new Outage(Patience.NONE);
        if (hasNodeAnswered) {
            own.nodeAnswered();
        }
        return attempts(budget, own);
    }

    private Attempts attempts(RetryBudget budget, Outage known) {
        return new Attempts(now(), config.timeout().toNanos(), nodes.routing().countUp(), budget, random, known);
    }
}
