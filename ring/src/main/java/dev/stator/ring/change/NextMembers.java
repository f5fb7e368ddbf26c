package dev.stator.ring.change;

import dev.stator.ring.DiskId;
import dev.stator.ring.Location;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import dev.stator.ring.plan.WeightedDisk;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides the members of the next ring, in this order:
 *
 * <ol>
 *   <li>Members whose disks are gone are removed for good, unless a partition would lose its last owner.
 *   <li>Wanted nodes join or come back, and take their weights, zones and addresses from the target.
 *   <li>Members that are no longer wanted, or have no weight, are LEAVING, if enough nodes stay.
 *   <li>LEAVING members that own nothing have LEFT when they have proven it: sealed, and no hints left. Those without a
 *       weight stay.
 * </ol>
 */
final class NextMembers {
    private final RingState ring;
    private final Target target;
    private final Obstacles obstacles;
    private final SortedMap<DiskId, Member> members;
    private final SortedSet<DiskId> removed;
    private final SortedSet<DiskId> gone = new TreeSet<>();
    private final Map<String, Member> byName = new HashMap<>(); // neither LEFT nor removed
    private final Set<DiskId> reported = new HashSet<>();
    private final Set<DiskId> wanted = new HashSet<>();
    private final Set<DiskId> weightless = new HashSet<>(); // wanted nodes that shall own nothing
    private final List<String> changes = new ArrayList<>();
    private final List<Target.Node> expected = new ArrayList<>(); // wanted nodes that have not joined
    private final List<String> unreported = new ArrayList<>();
    private boolean isComplete = true;

    private NextMembers(RingState ring, Target target, Obstacles obstacles) {
        this.ring = ring;
        this.target = target;
        this.obstacles = obstacles;
        members = new TreeMap<>(ring.members());
        removed = new TreeSet<>(ring.removed());
    }

    static NextMembers next(RingState ring, Target target, Map<DiskId, DiskReport> reports, Obstacles obstacles) {
        NextMembers nextMembers = new NextMembers(ring, target, obstacles);
        for (Target.Node node : target.nodes()) {
            node.disk().ifPresent(disk -> nextMembers.reported.add(disk.diskId()));
        }
        nextMembers.indexNames();
        nextMembers.removeLost();
        nextMembers.indexNames();
        nextMembers.join();
        nextMembers.leave();
        nextMembers.retire(reports);
        return nextMembers;
    }

    SortedMap<DiskId, Member> members() {
        return members;
    }

    SortedSet<DiskId> removed() {
        return removed;
    }

    /** Returns the members that are removed by this decision because their disks are gone. */
    SortedSet<DiskId> gone() {
        return gone;
    }

    /**
     * Returns a stand-in for each wanted node that has not joined yet. The table keeps a share for it, so that no
     * replica moves twice, and other nodes need not wait for it.
     *
     * <p>The zone of such a node is unknown. A new one would get a replica of every partition where there are fewer
     * zones than owners, so there the node is expected on a new host in the zone with the least weight.
     */
    List<WeightedDisk> expected() {
        SortedMap<String, Integer> zones = new TreeMap<>();
        members.values().stream()
                .filter(this::isActive)
                .forEach(member -> zones.merge(Location.of(member.zone()).zone(), member.weight(), Integer::sum));
        boolean hasFewZones = !zones.isEmpty() && zones.size() < ring.factor();
        List<WeightedDisk> disks = new ArrayList<>();
        for (Target.Node node : expected) {
            String zone = hasFewZones
                    ? Collections.min(zones.entrySet(), Map.Entry.comparingByValue())
                            .getKey()
                    : "unknown zone of " + node.name();
            boolean hasHosts = members.values().stream()
                    .map(member -> Location.of(member.zone()))
                    .anyMatch(location ->
                            location.zone().equals(zone) && !location.host().equals(zone));
            String place = hasHosts ? new Location(zone, "unknown host of " + node.name()).text() : zone;
            zones.merge(zone, node.weight(), Integer::sum);
            disks.add(new WeightedDisk(new DiskId(-1, disks.size()), place, node.weight()));
        }
        return disks;
    }

    /** Returns whether every wanted node has joined. */
    boolean isComplete() {
        return isComplete;
    }

    /** Returns the changes, each as a part of a sentence. */
    List<String> changes() {
        return changes;
    }

    /** Returns the number of members that should own partitions. */
    int active() {
        return (int) members.values().stream().filter(this::isActive).count();
    }

    private boolean isActive(Member member) {
        return member.state() == Member.State.ACTIVE && !removed.contains(member.id());
    }

    private void indexNames() {
        byName.clear();
        for (Member member : members.values()) {
            if (member.state() != Member.State.LEFT && !removed.contains(member.id())) {
                byName.put(member.name(), member);
            }
        }
    }

    private void removeLost() {
        SortedSet<DiskId> forced = stillMembers(target.forced());
        removed.addAll(forced);
        SortedSet<DiskId> lost = stillMembers(target.lost());
        for (Target.Node node : target.nodes()) {
            Member member = byName.get(node.name());
            if (member != null
                    && node.disk().isPresent()
                    && isReplaced(member, node.disk().get())) {
                lost.add(member.id());
            }
        }
        gone.addAll(lost);
        lost.removeAll(forced);
        lost.removeAll(lastOwners(lost));
        removed.addAll(lost);
        gone.retainAll(removed);
        forced.addAll(lost);
        if (!forced.isEmpty()) {
            changes.add("the lost " + (forced.size() == 1 ? "disk" : "disks") + " of " + names(forced) + " "
                    + (forced.size() == 1 ? "is" : "are") + " removed");
        }
    }

    private SortedSet<DiskId> stillMembers(Set<DiskId> disks) {
        SortedSet<DiskId> still = new TreeSet<>();
        for (DiskId diskId : disks) {
            if (members.containsKey(diskId) && !removed.contains(diskId)) {
                still.add(diskId);
            }
        }
        return still;
    }

    /** Returns whether the member's node runs on a new disk, and no other node runs on the member's disk. */
    private boolean isReplaced(Member member, Target.Disk disk) {
        return !members.containsKey(disk.diskId())
                && !removed.contains(disk.diskId())
                && !reported.contains(member.id());
    }

    /** Returns the lost disks that are the last ones with the data of some partition. */
    private Set<DiskId> lastOwners(Set<DiskId> lost) {
        Set<DiskId> last = new TreeSet<>();
        int partitions = 0;
        for (Placement placement : lost.isEmpty() ? List.<Placement>of() : ring.placements()) {
            Set<DiskId> holders = new HashSet<>(placement.owners());
            holders.addAll(placement.readers());
            holders.removeAll(removed);
            if (!holders.isEmpty() && lost.containsAll(holders)) {
                last.addAll(holders);
                partitions++;
            }
        }
        if (!last.isEmpty()) {
            obstacles.add(
                    Obstacle.Reason.DATA_LOST,
                    partitions + " of " + ring.partitions() + " partitions have no owner left except " + names(last)
                            + ", whose disks are gone: reattach a disk, or accept the loss of this data"
                            + " (docs/OPERATIONS.md, A lost disk)");
        }
        return last;
    }

    private void join() {
        SortedSet<DiskId> joined = new TreeSet<>();
        for (Target.Node node : target.nodes()) {
            Member present = byName.get(node.name());
            if (node.disk().isEmpty()) {
                if (present == null) {
                    unreported.add(node.name());
                    expect(node);
                } else {
                    put(node, new Target.Disk(present.id(), present.zone(), present.endpoint()));
                }
                continue;
            }
            Target.Disk disk = node.disk().get();
            Member known = members.get(disk.diskId());
            if (removed.contains(disk.diskId())) {
                isComplete = false;
                if (present == null) {
                    expect(node);
                } else {
                    wanted.add(present.id());
                }
                obstacles.add(
                        Obstacle.Reason.REMOVED_STORE_RETURNED,
                        node.name() + " has disk ID " + disk.diskId()
                                + ", which was permanently removed: delete its disk, so that it starts empty");
            } else if (present == null
                    ? known == null || known.state() == Member.State.LEFT
                    : present.id().equals(disk.diskId())) {
                if (present == null) {
                    joined.add(disk.diskId());
                }
                put(node, disk);
            } else {
                keepAsTheyAre(node, disk, present, known);
            }
        }
        if (!joined.isEmpty()) {
            changes.add(names(joined) + (joined.size() == 1 ? " joins" : " join"));
        }
        if (!unreported.isEmpty()) {
            isComplete = false;
            obstacles.add(
                    Obstacle.Reason.STORES_NOT_REPORTED,
                    "waiting for " + Obstacles.listed(unreported) + " to report its disk ID");
        }
    }

    private void expect(Target.Node node) {
        if (node.weight() > 0) {
            expected.add(node);
        }
    }

    private void put(Target.Node node, Target.Disk disk) {
        Member known = members.get(disk.diskId());
        Member before = known == null || known.state() == Member.State.LEFT ? null : known;
        Member after = Member.joining(disk.diskId(), node.name(), disk.zone(), node.weight(), disk.endpoint());
        if (node.weight() > 0) {
            wanted.add(disk.diskId());
            if (before != null && before.state() == Member.State.LEAVING) {
                changes.add(node.name() + " stays");
            }
        } else {
            weightless.add(disk.diskId());
            if (before != null) { // it leaves below, if enough nodes stay
                after = new Member(
                        after.id(), after.name(), after.zone(), before.weight(), before.state(), after.endpoint());
            }
        }
        members.put(disk.diskId(), after);
    }

    /** Keeps both members where a node runs on another member's disk: only a person can tell which is right. */
    private void keepAsTheyAre(Target.Node node, Target.Disk disk, @Nullable Member present, @Nullable Member known) {
        isComplete = false;
        if (present != null) {
            wanted.add(present.id());
        }
        if (known != null) {
            wanted.add(known.id());
            obstacles.add(
                    Obstacle.Reason.DISK_EXCHANGED,
                    node.name() + " has disk ID " + disk.diskId() + ", which belongs to " + known.name()
                            + ": give each node its own disk");
        }
    }

    private void leave() {
        SortedSet<DiskId> leaving = new TreeSet<>();
        for (Member member : members.values()) {
            if (isActive(member) && !wanted.contains(member.id())) {
                leaving.add(member.id());
            }
        }
        int staying = active() - leaving.size();
        if (staying < ring.factor()) {
            if (isComplete) {
                obstacles.add(
                        Obstacle.Reason.TOO_FEW_STORES,
                        "each partition has " + ring.factor() + " owners, and only " + staying
                                + " nodes would be left: add nodes");
            }
        } else if (!leaving.isEmpty()) {
            for (DiskId diskId : leaving) {
                members.computeIfPresent(diskId, (id, member) -> member.withState(Member.State.LEAVING));
            }
            changes.add(names(leaving) + (leaving.size() == 1 ? " begins" : " begin") + " to leave");
        }
    }

    private void retire(Map<DiskId, DiskReport> reports) {
        SortedSet<DiskId> leaving = new TreeSet<>();
        for (Member member : ring.members().values()) {
            Member now = members.getOrDefault(member.id(), member);
            boolean isGoing = member.state() == Member.State.LEAVING && now.state() == Member.State.LEAVING;
            if (isGoing && !weightless.contains(member.id())
                    || (ring.removed().contains(member.id()) && member.state() != Member.State.LEFT)) {
                leaving.add(member.id());
            }
        }
        if (leaving.isEmpty()) {
            return;
        }
        for (Placement placement : ring.placements()) {
            leaving.removeAll(placement.writers());
        }
        List<String> left = new ArrayList<>();
        for (DiskId diskId : leaving) {
            boolean isRemoved = removed.contains(diskId);
            if (isRemoved || hasProvenToBeEmpty(diskId, reports.get(diskId))) {
                members.computeIfPresent(diskId, (id, member) -> member.withState(Member.State.LEFT));
                left.add((isRemoved ? "the lost disk of " : "") + names(Set.of(diskId)));
            }
        }
        if (!left.isEmpty()) {
            changes.add(Obstacles.listed(left) + (left.size() == 1 ? " has left" : " have left"));
        }
    }

    private boolean hasProvenToBeEmpty(DiskId diskId, @Nullable DiskReport report) {
        String name = names(Set.of(diskId));
        if (report == null) {
            obstacles.add(Obstacle.Reason.STORE_LEAVING, name + " owns no more partitions, but is unreachable");
        } else if (!report.settled().equals(ring.epoch()) || !report.isTrusted() || !report.sealed()) {
            obstacles.add(
                    Obstacle.Reason.STORE_LEAVING,
                    name + " owns no more partitions, but has not yet confirmed that it refuses new writes");
        } else if (report.hints() > 0) {
            obstacles.add(
                    Obstacle.Reason.STORE_LEAVING,
                    name + " owns no more partitions, but still has to deliver " + report.hints() + " hints");
        } else {
            return true;
        }
        return false;
    }

    private String names(Set<DiskId> disks) {
        List<String> names = new ArrayList<>();
        for (DiskId diskId : disks) {
            Member member = members.get(diskId);
            names.add(member == null ? diskId.toString() : member.name());
        }
        return Obstacles.listed(names);
    }
}
