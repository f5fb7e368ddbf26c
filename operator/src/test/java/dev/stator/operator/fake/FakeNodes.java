package dev.stator.operator.fake;

import dev.stator.operator.admin.Nodes;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import dev.stator.ring.change.DiskReport;
import dev.stator.ring.change.TransferRate;
import dev.stator.ring.link.LinkReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Nodes of stores, as the operator sees them. The memory of a node is its disk, with its store and its ring, and
 * outlives the pod. A node never returns to an older ring. It takes a new ring at once, and fills its new partitions
 * when the nodes gossip.
 */
public final class FakeNodes implements Nodes {
    private final Map<String, Disk> disks = new HashMap<>();
    private final Map<String, String> disksByAddress = new TreeMap<>();
    private final Set<String> silent = new HashSet<>();
    private final Set<String> broken = new HashSet<>();
    private final Set<String> cutOff = new HashSet<>();
    private final Set<DiskId> withNeededHints = new HashSet<>();
    private final List<String> accepted = new ArrayList<>();
    private long hints;
    private Function<String, Optional<List<LinkReport>>> links = node -> Optional.of(List.of());
    private Optional<Runnable> onceAsked = Optional.empty();
    private Optional<Runnable> onceAnswered = Optional.empty();
    private Optional<Runnable> onceTold = Optional.empty();

    /**
     * @param clusterId the cluster that the node was first started with
     * @param isFilled whether the node has copied the partitions that its ring gives it
     */
    private record Disk(
            DiskId diskId, String clusterId, Optional<RingState> ring, boolean isQuarantined, boolean isFilled) {
        Optional<Member> member() {
            return ring.flatMap(known ->
                    known.member(diskId).filter(member -> !known.removed().contains(diskId)));
        }

        DiskReport report(long hints) {
            Set<Integer> joining = new HashSet<>();
            ring.ifPresent(known -> {
                for (int partition = 0; partition < known.partitions(); partition++) {
                    Placement placement = known.placement(partition);
                    if (placement.phase() == Placement.Phase.JOINT
                            && placement.move().orElseThrow().to().equals(diskId)) {
                        joining.add(partition);
                    }
                }
            });
            boolean isOwner = ring.stream()
                    .flatMap(known -> known.placements().stream())
                    .anyMatch(placement -> placement.writers().contains(diskId));
            boolean isLeaving = member().filter(member -> member.state() == Member.State.LEAVING)
                    .isPresent();
            return new DiskReport(
                    ring.map(RingState::epoch).orElse(RingEpoch.NONE),
                    isFilled ? Set.of() : joining,
                    isLeaving && !isOwner,
                    hints,
                    isQuarantined,
                    isQuarantined ? DiskReport.Disk.IN_DOUBT : DiskReport.Disk.OK);
        }
    }

    /** Lets every node keep this many bytes of hints from now on, so that no node can leave. */
    public void keepHints(long count) {
        hints = count;
    }

    /** Sets the links that each node reports, by its name. */
    public void reportLinks(Function<String, Optional<List<LinkReport>>> ofNode) {
        links = ofNode;
    }

    /** Starts a node on this disk at this address, with this cluster's settings. */
    void serve(String address, String disk, String clusterId) {
        disksByAddress.put(address, disk);
        disks.computeIfAbsent(
                disk,
                made -> new Disk(
                        new DiskId(7, Integer.toUnsignedLong(made.hashCode())),
                        clusterId,
                        Optional.empty(),
                        false,
                        true));
    }

    void leave() {
        disksByAddress.clear();
    }

    /** Lets nodes of one cluster exchange newer rings, and copy the partitions that these give them. */
    void gossip() {
        Map<String, RingState> newest = new HashMap<>();
        disks().forEach(disk -> disk.ring()
                .ifPresent(ring -> newest.merge(
                        disk.clusterId(), ring, (one, other) -> one.epoch().isAfter(other.epoch()) ? one : other)));
        disksByAddress.values().forEach(disk -> {
            RingState ring = newest.get(known(disk).clusterId());
            if (ring != null) {
                take(disk, ring);
            }
            Disk now = known(disk);
            disks.put(disk, new Disk(now.diskId(), now.clusterId(), now.ring(), now.isQuarantined(), true));
        });
    }

    private List<Disk> disks() {
        return disksByAddress.values().stream().map(this::known).toList();
    }

    private Disk known(String disk) {
        return Objects.requireNonNull(disks.get(disk), disk);
    }

    private void take(String disk, RingState ring) {
        Disk now = known(disk);
        RingEpoch known = now.ring().map(RingState::epoch).orElse(RingEpoch.NONE);
        if (ring.clusterId().equals(now.clusterId()) && ring.epoch().isAfter(known)) {
            disks.put(disk, new Disk(now.diskId(), now.clusterId(), Optional.of(ring), now.isQuarantined(), false));
        }
    }

    boolean isReady(String disk) {
        return disks.containsKey(disk)
                && known(disk)
                        .member()
                        .filter(member -> member.state() != Member.State.LEFT)
                        .isPresent()
                && !known(disk).isQuarantined()
                && !broken.contains(disk);
    }

    /** Keeps the node on this node's disk unready, until {@link #answersAgain}. */
    public void breaks(String node) {
        broken.add(Objects.requireNonNull(disksByAddress.get("ip-of-" + node)));
    }

    /** Replaces the node's disk by an older copy. */
    public void wentBack(String node) {
        String disk = Objects.requireNonNull(disksByAddress.get("ip-of-" + node));
        Disk now = known(disk);
        disks.put(disk, new Disk(now.diskId(), now.clusterId(), now.ring(), true, true));
    }

    /** Takes a snapshot of a volume, which another volume can get, by their UIDs. */
    public Consumer<String> snapshotOf(String volume) {
        Disk disk = known(volume);
        return other -> disks.put(other, disk);
    }

    /** Returns the nodes that have accepted an older disk, in order. */
    public List<String> accepted() {
        return List.copyOf(accepted);
    }

    /** Returns the rings on the disks, by disk. */
    public SortedMap<String, RingState> rings() {
        SortedMap<String, RingState> rings = new TreeMap<>();
        disks.forEach((name, disk) -> disk.ring().ifPresent(ring -> rings.put(name, ring)));
        return rings;
    }

    /** Makes this node silent, until {@link #answersAgain}. */
    public void isSilent(String node) {
        silent.add(node);
    }

    /** Cuts the node off from all peers, until {@link #answersAgain}. */
    public void isCutOff(String node) {
        cutOff.add(node);
    }

    /** Sets whether an acknowledged write rests on a hint on this disk. */
    public void holdsNeededHints(DiskId disk, boolean holds) {
        if (holds) {
            withNeededHints.add(disk);
        } else {
            withNeededHints.remove(disk);
        }
    }

    /** Returns the disk that a node runs on; empty if it does not run. */
    public Optional<DiskId> diskOf(String node) {
        return Optional.ofNullable(disksByAddress.get("ip-of-" + node))
                .map(disk -> known(disk).diskId());
    }

    private Set<DiskId> unreachable(String node, Disk own) {
        return own.ring().stream()
                .flatMap(ring -> ring.members().values().stream())
                .filter(peer -> !peer.id().equals(own.diskId()))
                .filter(peer -> cutOff.contains(node) || cutOff.contains(peer.name()))
                .map(Member::id)
                .collect(Collectors.toSet());
    }

    /** Runs a task when an operator next asks the nodes. */
    public void onceAsked(Runnable happening) {
        onceAsked = Optional.of(happening);
    }

    /** Runs a task after the nodes have next reported, so that their reports are stale. */
    public void onceAnswered(Runnable happening) {
        onceAnswered = Optional.of(happening);
    }

    /** Runs a task when a node is next told to accept its disk. */
    public void onceTold(Runnable happening) {
        onceTold = Optional.of(happening);
    }

    public void answersAgain() {
        silent.clear();
        broken.clear();
        cutOff.clear();
    }

    Map<String, Object> snapshot() {
        return Map.of("disks", Map.copyOf(disks), "addresses", Map.copyOf(disksByAddress));
    }

    @SuppressWarnings("unchecked")
    void restore(Map<String, Object> snapshot) {
        disks.clear();
        disks.putAll((Map<String, Disk>) snapshot.get("disks"));
        disksByAddress.clear();
        disksByAddress.putAll((Map<String, String>) snapshot.get("addresses"));
    }

    private Optional<Disk> at(Address node) {
        return Optional.ofNullable(disksByAddress.get(node.ip()))
                .filter(disk -> !silent.contains(node.name()))
                .map(disks::get);
    }

    @Override
    public SortedMap<String, NodeReport> reports(List<Address> nodes) {
        Optional<Runnable> happening = onceAsked;
        onceAsked = Optional.empty();
        happening.ifPresent(Runnable::run);
        SortedMap<String, NodeReport> reports = new TreeMap<>();
        for (Address node : nodes) {
            at(node).ifPresent(disk -> reports.put(
                    node.name(),
                    new NodeReport(
                            disk.diskId(),
                            disk.clusterId(),
                            disk.ring().map(RingState::epoch).orElse(RingEpoch.NONE),
                            disk.ring().map(ring -> ring.hash().toString()).orElse(""),
                            "1",
                            "0123abcd",
                            OptionalLong.of(0),
                            withNeededHints.contains(disk.diskId()),
                            OptionalLong.of(0),
                            OptionalLong.of(1_000),
                            TransferRate.NONE,
                            disk.isQuarantined() ? Optional.of("its disk went back") : Optional.empty(),
                            unreachable(node.name(), disk),
                            Optional.of(disk.report(withNeededHints.contains(disk.diskId()) ? hints + 1 : hints)),
                            links.apply(node.name()))));
        }
        Optional<Runnable> afterwards = onceAnswered;
        onceAnswered = Optional.empty();
        afterwards.ifPresent(Runnable::run);
        return reports;
    }

    @Override
    public List<String> publish(RingState ring, List<Address> nodes, Access access) {
        List<String> complaints = new ArrayList<>();
        for (Address node : nodes) {
            if (at(node).isPresent()) {
                take(Objects.requireNonNull(disksByAddress.get(node.ip())), ring);
            } else {
                complaints.add(node.name() + " is away");
            }
        }
        return complaints;
    }

    @Override
    public Optional<String> acceptRollback(DiskId diskId, Address node, Access access) {
        Optional<Runnable> happening = onceTold;
        onceTold = Optional.empty();
        happening.ifPresent(Runnable::run);
        Optional<Disk> disk = at(node).filter(Disk::isQuarantined)
                .filter(found -> found.diskId().equals(diskId));
        disk.ifPresent(found -> {
            accepted.add(node.name());
            disks.put(
                    Objects.requireNonNull(disksByAddress.get(node.ip())),
                    new Disk(found.diskId(), found.clusterId(), found.ring(), false, true));
        });
        return disk.isPresent() ? Optional.empty() : Optional.of(node.name() + " is away, or not in doubt");
    }

    @Override
    public Optional<RingState> ring(Address node, Access access) {
        return at(node).flatMap(Disk::ring);
    }
}
