package dev.stator.ring.change;

import dev.stator.ring.RingEpoch;
import java.util.Set;

/**
 * The report of a node, from {@code /status}. A node that does not answer, or whose answer lacks a field,
 * has no report, and has proven nothing.
 *
 * @param settled the newest ring epoch that the node has settled (PROTOCOL §3); NONE where there is none
 * @param unfilled the partitions that the node is joining at that epoch and has not filled
 * @param sealed whether the node owns no partition and accepts no more writes
 * @param hints the number of hints that the node keeps for others
 * @param quarantined whether the disk seems older than peers remember it (PROTOCOL rule 20)
 * @param disk the state of its disk space
 */
public record DiskReport(
        RingEpoch settled, Set<Integer> unfilled, boolean sealed, long hints, boolean quarantined, Disk disk) {

    /** The states of a disk as {@code /status} names them, in lower case. */
    public enum Disk {
        OK,
        FILLING,
        SCARCE,
        FULL,
        IN_DOUBT
    }

    public DiskReport {
        unfilled = Set.copyOf(unfilled);
        if (hints < 0) {
            throw new IllegalArgumentException("a number of hints is not negative: " + hints);
        }
    }

    /** Returns whether the node may be a source or a receiver of moves. */
    boolean isTrusted() {
        return !quarantined && disk != Disk.IN_DOUBT;
    }

    /** Returns whether the node may get partitions: from {@code FILLING} on it accepts none. */
    boolean hasRoom() {
        return disk == Disk.OK;
    }
}
