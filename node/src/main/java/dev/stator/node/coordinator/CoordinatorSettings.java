package dev.stator.node.coordinator;

import dev.stator.ring.DiskId;

/**
 * The settings of a shard's coordinator.
 *
 * @param readQuorum R; {@code writeQuorum} W; {@code askQuorum} N-W+1
 * @param isSloppy whether fallbacks may replace owners out of reach
 * @param objectBytesMax the size as JSON beyond which a patch does not make an object grow
 * @param operationsMax how many operations of a shard may be under way before more are refused
 * @param keepsLastOnly whether the store keeps only the later one of two versions (PROTOCOL rule 17)
 */
public record CoordinatorSettings(
        DiskId self,
        int readQuorum,
        int writeQuorum,
        int askQuorum,
        int siblingsMax,
        long siblingBytesMax,
        int objectBytesMax,
        int operationsMax,
        boolean isSloppy,
        boolean keepsLastOnly) {}
