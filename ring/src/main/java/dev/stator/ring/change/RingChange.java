package dev.stator.ring.change;

import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The next step of rebalancing. The operator's {@code RingDecision} and the local cluster's {@code RingDriver} call
 * {@link #next} until it returns {@link Done}, and publish each ring that it returns. {@link NextRing} makes the
 * decision.
 */
public sealed interface RingChange {

    /** A move that has just begun does not wait longer than this for a node that does not answer. */
    int SILENT_SECONDS = 30;

    /**
     * The next ring. The driver records it first, and sends it to the nodes when that has succeeded.
     *
     * @param story a sentence that says what changes
     * @param obstacles the reasons why parts of the change wait, the most urgent first
     */
    record Publish(RingState ring, String story, List<Obstacle> obstacles, Progress progress) implements RingChange {
        public Publish {
            obstacles = List.copyOf(obstacles);
        }
    }

    /**
     * Nothing can be published now.
     *
     * @param obstacles the reasons, the most urgent first; at least one
     */
    record Hold(List<Obstacle> obstacles, Progress progress) implements RingChange {
        public Hold {
            obstacles = List.copyOf(obstacles);
            if (obstacles.isEmpty()) {
                throw new IllegalArgumentException("a hold has a reason");
            }
        }

        public Obstacle.Reason reason() {
            return obstacles.get(0).reason();
        }

        public String message() {
            return obstacles.get(0).message();
        }
    }

    /** The ring agrees with the target, and no replica moves. */
    record Done() implements RingChange {}

    /**
     * Decides the next ring. Pure: any driver may call it at any time.
     *
     * @param ring the newest recorded ring
     * @param reports the reports by node, each fetched after {@code ring} was recorded. A node without a report has
     *     proven nothing
     * @param silent nodes that have not answered for {@value #SILENT_SECONDS} seconds
     */
    static RingChange next(
            RingState ring, Target target, Map<DiskId, DiskReport> reports, Set<DiskId> silent, Limits limits) {
        return new NextRing(ring, target, reports, silent, limits).decide();
    }
}
