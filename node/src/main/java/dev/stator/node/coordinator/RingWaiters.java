package dev.stator.node.coordinator;

import dev.stator.node.view.ClusterView;
import dev.stator.ring.RingEpoch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Operations that start again once a newer ring is here than the one they used. */
final class RingWaiters {
    private final List<Runnable> waiting = new ArrayList<>();
    private @Nullable RingEpoch newest;

    void ringChanged(RingEpoch epoch) {
        if (newest == null || epoch.isAfter(newest)) {
            newest = epoch;
            List<Runnable> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(Runnable::run);
        }
    }

    /** Runs {@code retry} once a newer ring than {@code used} is here, perhaps at once. */
    void await(ClusterView used, Runnable retry) {
        if (newest != null && newest.isAfter(used.ring().epoch())) {
            retry.run();
        } else if (!waiting.contains(retry)) {
            waiting.add(retry);
        }
    }

    void forget(Runnable retry) {
        waiting.remove(retry);
    }
}
