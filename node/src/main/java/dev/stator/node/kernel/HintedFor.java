package dev.stator.node.kernel;

import dev.stator.node.handoff.HintBook;
import dev.stator.node.port.Clock;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The hints that this node keeps for one node out of reach. A hint is for all owners that lack it. It is listed under
 * each of them that is out of reach, or under the first owner if all are in reach.
 *
 * @param bestEffort how many of them W owners hold already; these are dropped after some hours (PROTOCOL §5)
 * @param oldestMillis the age of the oldest hint, counted from the start of this process at most
 */
public record HintedFor(DiskId target, int hints, int bestEffort, long bytes, long oldestMillis) {
    static List<HintedFor> of(Map<Integer, HintBook.Amount> byPartition, ClusterView view, Clock.Ticks now) {
        Map<DiskId, HintedFor> byTarget = new TreeMap<>();
        byPartition.forEach((partition, amount) -> {
            List<DiskId> writers = view.ring().placement(partition).writers();
            List<DiskId> targets = new ArrayList<>(
                    writers.stream().filter(diskId -> !view.isReachable(diskId)).toList());
            if (targets.isEmpty()) {
                targets.add(writers.get(0));
            }
            long age = now.nanosSince(amount.since()) / 1_000_000;
            for (DiskId target : targets) {
                byTarget.merge(
                        target,
                        new HintedFor(target, amount.hints(), amount.weak(), amount.bytes(), age),
                        HintedFor::plus);
            }
        });
        return List.copyOf(byTarget.values());
    }

    private HintedFor plus(HintedFor other) {
        return new HintedFor(
                target,
                hints + other.hints,
                bestEffort + other.bestEffort,
                bytes + other.bytes,
                Math.max(oldestMillis, other.oldestMillis));
    }
}
