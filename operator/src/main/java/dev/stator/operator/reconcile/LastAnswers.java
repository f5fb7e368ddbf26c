package dev.stator.operator.reconcile;

import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import dev.stator.ring.change.SilentDisks;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Remembers when each node answered last. So it knows which nodes are silent and which missed one question. All is in
 * memory only: an operator that has just started counts from zero, which only delays a change. Passes of several
 * threads call it.
 */
final class LastAnswers {
    private final Map<String, SilentDisks> clusters = new HashMap<>();

    synchronized Set<DiskId> silent(RingState ring, Set<DiskId> answering, Instant now) {
        return clusters.computeIfAbsent(ring.clusterId(), cluster -> new SilentDisks())
                .of(ring, answering, now);
    }

    synchronized void forget(String clusterId) {
        clusters.remove(clusterId);
    }
}
