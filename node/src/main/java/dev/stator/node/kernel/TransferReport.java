package dev.stator.node.kernel;

import dev.stator.node.handoff.HintBook;
import dev.stator.node.message.TransferProgress;
import dev.stator.node.transfer.Transfers;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import dev.stator.ring.change.TransferRate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a node reports to the planner of ring changes (PROTOCOL §3). Unknown counts as not done.
 *
 * @param settled the epoch of the newest settled ring; 0 if there is none yet, or the node is quarantined
 * @param unfilled the partitions that this node is joining at that epoch and has not copied as a whole
 * @param isSealed whether this node leaves, owns no partitions, and refuses hints
 * @param hintsTotal keys that are kept for other nodes
 * @param transfers partitions that are being copied to this node
 * @param bytesLeft about how many bytes of values are still to be copied to this node
 * @param rate at which replicas are copied to this node
 */
public record TransferReport(
        long settled,
        List<Integer> unfilled,
        boolean isSealed,
        long hintsTotal,
        List<TransferProgress> transfers,
        long bytesLeft,
        TransferRate rate) {
    public static final TransferReport NONE =
            new TransferReport(0, List.of(), false, 0, List.of(), 0, TransferRate.NONE);

    public TransferReport {
        unfilled = List.copyOf(unfilled);
        transfers = List.copyOf(transfers);
    }

    static TransferReport of(DiskId self, @Nullable RingState settled, List<Shard> shards) {
        boolean isSealed = settled != null;
        Map<Integer, Integer> filled = new HashMap<>();
        List<TransferProgress> copying = new ArrayList<>();
        TransferRate rate = TransferRate.NONE;
        for (Shard shard : shards) { // the seal is read first, so that no later hint is missing from the count
            isSealed &= shard.isSealed();
            filled.putAll(shard.transfers().filled());
            copying.addAll(shard.transfers().copying());
            rate = rate.plus(shard.transfers().rate());
        }
        long hints = 0;
        for (Shard shard : shards) {
            for (HintBook.Amount amount : shard.hints().values()) {
                hints += amount.hints();
            }
        }
        if (settled == null) {
            return new TransferReport(0, List.of(), false, hints, copying, 0, rate);
        }
        List<Integer> unfilled = unfilled(self, settled, filled);
        return new TransferReport(
                settled.epoch().number(), unfilled, isSealed, hints, copying, bytesLeft(unfilled.size(), shards), rate);
    }

    /** Partitions are about equally large. So those that were copied tell how large the others are. */
    private static long bytesLeft(int unfilled, List<Shard> shards) {
        double copied = 0;
        double begun = 0;
        long bytes = 0;
        for (Shard shard : shards) {
            Transfers.Report transfers = shard.transfers();
            bytes += transfers.bytes();
            copied += transfers.copied();
            for (TransferProgress copy : transfers.copying()) {
                begun += copy.share();
            }
        }
        return copied + begun == 0 ? 0 : Math.round(bytes / (copied + begun) * Math.max(0, unfilled - begun));
    }

    private static List<Integer> unfilled(DiskId self, RingState ring, Map<Integer, Integer> filled) {
        List<Integer> unfilled = new ArrayList<>();
        for (int partition = 0; partition < ring.partitions(); partition++) {
            Placement placement = ring.placement(partition);
            boolean isJoining = placement.phase() == Placement.Phase.JOINT
                    && placement.move().orElseThrow().to().equals(self);
            if (isJoining && filled.getOrDefault(partition, 0) != placement.version()) {
                unfilled.add(partition);
            }
        }
        return unfilled;
    }
}
