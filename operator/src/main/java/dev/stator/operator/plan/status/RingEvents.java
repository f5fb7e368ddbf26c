package dev.stator.operator.plan.status;

import dev.stator.operator.plan.model.StoreEvent;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Describes what a new ring means for nodes, as events. What happens to a node is told once, however many rings it
 * takes.
 */
final class RingEvents {
    private final RingState before;
    private final RingState after;
    private final List<StoreEvent> news = new ArrayList<>();

    private RingEvents(RingState before, RingState after) {
        this.before = before;
        this.after = after;
    }

    static List<StoreEvent> of(RingState before, RingState after) {
        RingEvents all = new RingEvents(before, after);
        all.removedDisks();
        after.members().values().forEach(all::member);
        return all.news;
    }

    private void removedDisks() {
        Set<DiskId> removed = new TreeSet<>(after.removed());
        removed.removeAll(before.removed());
        for (DiskId diskId : removed) {
            news.add(StoreEvent.warning(
                    "DiskLost",
                    "the disk of " + name(diskId) + " is lost (disk ID " + diskId
                            + "): its replicas are rebuilt on other disks from the remaining replicas"));
        }
        long empty = after.placements().stream()
                .filter(placement -> after.removed().containsAll(placement.owners()))
                .count();
        if (!removed.isEmpty() && empty > 0) {
            news.add(StoreEvent.warning(
                    "DataLost",
                    empty + " of " + after.partitions()
                            + " partitions have lost all their replicas: they start"
                            + " empty, since the removal was forced"));
        }
    }

    private String name(DiskId diskId) {
        return after.member(diskId).map(Member::name).orElse(diskId.toString());
    }

    private void member(Member now) {
        Optional<Member> was = before.member(now.id());
        boolean isRemoved = after.removed().contains(now.id());
        Member.State state = was.map(Member::state).orElse(Member.State.LEFT);
        if (state != now.state() && !isRemoved) {
            news.add(
                    switch (now.state()) {
                        case ACTIVE ->
                            state == Member.State.LEAVING
                                    ? StoreEvent.normal(
                                            "NodeStays", now.name() + " stays, and gets its share of the data")
                                    : StoreEvent.normal(
                                            "NodeJoins", now.name() + " joins, and gets its share of the data");
                        case LEAVING ->
                            StoreEvent.normal("NodeLeaves", "the data of " + now.name() + " moves to the other nodes");
                        case LEFT ->
                            StoreEvent.normal(
                                    "NodeLeft",
                                    now.name() + " has left the ring: it owns no partitions, and its volume is kept");
                    });
        } else if (state != now.state()) {
            news.add(StoreEvent.normal(
                    "DiskReplaced", "the replicas of the lost disk of " + now.name() + " are on other disks now"));
        } else if (was.isPresent() && was.get().weight() != now.weight()) {
            news.add(StoreEvent.normal(
                    "WeightChanged",
                    "the weight of " + now.name() + " changes from " + was.get().weight() + " to " + now.weight()));
        }
    }
}
