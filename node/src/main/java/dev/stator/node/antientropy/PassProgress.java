package dev.stator.node.antientropy;

/**
 * How far the background pass is, and what the last one has found.
 *
 * @param share the part of the present pass that is done, 0 to 1
 * @param lastMillis how long the last pass took; 0 if none has ended
 * @param forOwners how many keys held old tombstones that wait for the owners' agreement
 * @param forSweep how many wait for members to drain
 */
public record PassProgress(double share, long lastMillis, long forOwners, long forSweep) {
    /** The progress of two shards together. Share and time are those of the slower one. */
    public PassProgress with(PassProgress other) {
        return new PassProgress(
                Math.min(share, other.share),
                Math.max(lastMillis, other.lastMillis),
                forOwners + other.forOwners,
                forSweep + other.forSweep);
    }
}
