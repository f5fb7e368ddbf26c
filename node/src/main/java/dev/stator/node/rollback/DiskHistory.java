package dev.stator.node.rollback;

import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What a node knows of its disk's past.
 *
 * @param atStart how many groups of writes there were when the process opened the disk
 * @param synced how many are synced by now; any thread
 * @param lost what is known to be missing on the disk, in words
 * @param wasFull whether the last process failed with a full disk
 */
public record DiskHistory(long atStart, LongSupplier synced, Optional<String> lost, boolean wasFull) {}
