package dev.stator.node.message;

import dev.stator.ring.DiskId;

/**
 * How far the copy of one partition to its joining owner is.
 *
 * @param from the owner that gives the partition up
 * @param to the joining owner
 * @param records how many were copied since the joining owner's process started
 * @param share the part of the partition that is copied, 0 to 1
 */
public record TransferProgress(int partition, DiskId from, DiskId to, long records, long bytes, double share) {}
