package dev.stator.node.kernel;

import dev.stator.node.message.Generation;
import dev.stator.node.message.SessionGenerations;
import dev.stator.ring.DiskId;

/**
 * Which generations nodes are in, as this node knows it. Sessions compare these (PROTOCOL §4). Any thread; never
 * blocks.
 */
public interface GenerationControl {
    /** What this node says to that one; up to a second old. */
    SessionGenerations generations(DiskId other);

    /** A peer knows a generation of this node that is later than the present one. */
    void heardOfOwn(Generation later);
}
