package dev.stator.node.wire;

import dev.stator.node.port.Clock;

/** What both ends of all connections of a node share. Any thread. */
record WireContext(
        LocalNode self,
        WireSettings settings,
        Clock clock,
        WireCounts counts,
        OncePerPeer oncePerPeer,
        ReadyPeers readyPeers) {
    long nowMillis() {
        return clock.monotonic().nanos() / 1_000_000;
    }

    void count(WireEvent event) {
        counts.add(event, 1);
    }
}
