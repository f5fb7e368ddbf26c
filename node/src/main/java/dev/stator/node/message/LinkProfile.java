package dev.stator.node.message;

/**
 * What a node tells a linked store about its own store, with each request (PROTOCOL §6).
 *
 * @param keepsLastOnly whether the store is LastWriteWins
 * @param sweep the sweep number that the node has adopted
 * @param isSweepSure whether the node has heard all members, so that the number is that of its store
 * @param hasClients whether the node has served a client a moment ago
 * @param wallMillis the node's clock
 */
public record LinkProfile(
        int partitions, boolean keepsLastOnly, long sweep, boolean isSweepSure, boolean hasClients, long wallMillis) {
    public LinkProfile {
        if (partitions < 1 || Integer.bitCount(partitions) != 1) {
            throw new IllegalArgumentException("partitions must be a power of two, not " + partitions);
        }
    }
}
