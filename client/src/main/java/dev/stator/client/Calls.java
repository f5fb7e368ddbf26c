package dev.stator.client;

import io.netty.channel.EventLoop;
import java.util.random.RandomGenerator;

/** What the calls of one client share. All methods run on one loop. */
record Calls(ClientConfig config, Nodes nodes, EventLoop loop, RandomGenerator random) {
    /** Returns the attempts of a request whose time begins now. */
    Attempts attempts(RetryBudget budget) {
        long deadline = System.nanoTime() + config.timeout().toNanos();
        return new Attempts(deadline, nodes.routing().nodes().size(), budget, random);
    }
}
