package dev.stator.node.coordinator;

import dev.stator.node.port.Clock;

/**
 * The terms on which a node coordinates a write (PROTOCOL rule 8).
 *
 * @param startBy the latest moment to take the key; afterwards the sender asks another node
 * @param askFirst whether to ask the other owners even if there is a context, since this is a second attempt
 * @param asFallback whether to coordinate without being an owner, since no owner is in reach
 * @param isLast whether no other node is left: then this one coordinates even with little disk space
 */
record Attempt(Clock.Ticks deadline, Clock.Ticks startBy, boolean askFirst, boolean asFallback, boolean isLast) {
    /** The first attempt, at an owner that a client asked. */
    static Attempt first(Clock.Ticks deadline) {
        return ofOwner(deadline, deadline);
    }

    /** An attempt at an owner that has not tried the write before, and after which another node may try it. */
    static Attempt ofOwner(Clock.Ticks deadline, Clock.Ticks startBy) {
        return new Attempt(deadline, startBy, /* askFirst= */ false, /* asFallback= */ false, /* isLast= */ false);
    }

    Attempt asLast() {
        return new Attempt(deadline, startBy, askFirst, asFallback, /* isLast= */ true);
    }
}
