package dev.stator.ring.change;

import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * One disk of a {@link SimulatedCluster}, which reacts to each new ring as a real node does (PROTOCOL §3): it empties
 * a partition before it joins, and drops a partition that it no longer owns. Writes are bits.
 */
final class SimulatedNode {
    final DiskId id;
    final long[] writes; // of each partition
    private final int[] entered; // the placement version at which this node began to take a partition
    private final int[] filled; // the placement version at which it had all of it

    Optional<RingState> ring = Optional.empty();
    Optional<RingState> settled = Optional.empty();
    boolean isUp = true;
    boolean isLost;
    boolean isQuarantined;
    DiskReport.Disk disk = DiskReport.Disk.OK;
    int hints;

    SimulatedNode(DiskId id, int partitions) {
        this.id = id;
        writes = new long[partitions];
        entered = new int[partitions];
        filled = new int[partitions];
    }

    boolean serves() {
        return isUp && !isLost && !isQuarantined;
    }

    /** Returns the newest known placement version, 0 without a ring. */
    int version(int partition) {
        return ring.map(known -> known.placement(partition).version()).orElse(0);
    }

    void learn(RingState newer) {
        if (ring.isPresent() && !newer.epoch().isAfter(ring.get().epoch())) {
            return;
        }
        ring = Optional.of(newer);
        for (int p = 0; p < writes.length; p++) {
            Placement placement = newer.placement(p);
            if (isJoining(placement) && entered[p] != placement.version()) {
                entered[p] = placement.version();
                writes[p] = 0;
            } else if (!placement.writers().contains(id)) {
                writes[p] = 0;
            }
        }
    }

    private boolean isJoining(Placement placement) {
        return placement.phase() == Placement.Phase.JOINT
                && placement.move().orElseThrow().to().equals(id);
    }

    /** Returns whether the node has filled the partition in the move that began at this placement version. */
    boolean hasFilled(int partition, int version) {
        return filled[partition] == version;
    }

    void fill(int partition, long theirs) {
        writes[partition] |= theirs;
        filled[partition] = version(partition);
    }

    DiskReport report() {
        Set<Integer> unfilled = new HashSet<>();
        boolean isPlaced = false;
        for (int p = 0; p < writes.length && settled.isPresent(); p++) {
            Placement placement = settled.get().placement(p);
            isPlaced |= placement.writers().contains(id);
            if (isJoining(placement) && filled[p] != placement.version()) {
                unfilled.add(p);
            }
        }
        boolean isLeaving = settled.flatMap(known -> known.member(id))
                .filter(member -> member.state() != Member.State.ACTIVE)
                .isPresent();
        return new DiskReport(
                settled.map(RingState::epoch).orElse(RingEpoch.NONE),
                unfilled,
                isLeaving && !isPlaced,
                hints,
                isQuarantined,
                isQuarantined ? DiskReport.Disk.IN_DOUBT : disk);
    }
}
