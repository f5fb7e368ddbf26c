package dev.stator.node.coordinator;

import dev.stator.node.port.Clock;
import dev.stator.ring.DiskId;
import java.util.HashMap;
import java.util.Map;

/**
 * The nodes that have just read a record here, although this node believes them to be out of reach. Such a node may
 * apply nested patches again before gossip says that it is back (PROTOCOL rule 41).
 */
final class ReturningNodes {
    private static final long REMEMBERED_MILLIS = 1_000;

    private final Clock clock;
    private final Map<DiskId, Clock.Ticks> until = new HashMap<>(0);

    ReturningNodes(Clock clock) {
        this.clock = clock;
    }

    void add(DiskId node) {
        until.put(node, clock.monotonic().plusMillis(REMEMBERED_MILLIS));
    }

    boolean contains(DiskId node) {
        until.values().removeIf(clock.monotonic()::isAfter);
        return until.containsKey(node);
    }
}
