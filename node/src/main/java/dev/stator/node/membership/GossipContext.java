package dev.stator.node.membership;

import dev.stator.node.port.Clock;
import dev.stator.node.port.Randomness;
import dev.stator.node.port.Timers;
import dev.stator.ring.DiskId;

/** What all parts of one node's gossip work with. */
public record GossipContext(
        DiskId self, MembershipSettings settings, Clock clock, Timers timers, Randomness randomness) {}
