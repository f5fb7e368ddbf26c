package dev.stator.operator.plan.model;

import dev.stator.operator.api.KeyValueStoreSpec;
import dev.stator.operator.api.QuorumMode;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import dev.stator.ring.change.Obstacles;
import dev.stator.ring.plan.Shares;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Relates a ring to the pods that are ready: which partitions can be read and written, and how even the shares are. */
public final class RingHealth {
    /** Shares may differ from weights by this part, as they do if the zones of a large store differ by a node. */
    private static final double NEAR = 0.01;

    private final RingState ring;
    private final Observed seen;
    private final Set<DiskId> ready = new HashSet<>();
    private final Map<DiskId, Set<DiskId>> cutOff = new HashMap<>(); // ready members that a ready one cannot reach
    private final SortedMap<DiskId, Double> target;
    private final SortedMap<DiskId, Double> actual;

    /** @param isReady tells by its name whether a node serves. It may follow a newer ring */
    public RingHealth(RingState ring, Observed seen, Predicate<String> isReady) {
        this.ring = ring;
        this.seen = seen;
        for (Member member : Members.present(ring)) {
            NodeReport report = seen.reports().get(member.name());
            boolean isItself = report == null || report.diskId().equals(member.id());
            if (isReady.test(member.name()) && isItself) {
                ready.add(member.id());
            }
        }
        for (DiskId diskId : ready) {
            Set<DiskId> others = report(diskId).map(NodeReport::unreachable).stream()
                    .flatMap(Set::stream)
                    .filter(ready::contains)
                    .collect(Collectors.toSet());
            cutOff.put(diskId, others);
        }
        target = Shares.target(ring);
        actual = Shares.actual(ring);
    }

    public double targetShare(DiskId diskId) {
        return target.getOrDefault(diskId, 0.0);
    }

    public double actualShare(DiskId diskId) {
        return actual.getOrDefault(diskId, 0.0);
    }

    private Optional<NodeReport> report(DiskId diskId) {
        return ring.member(diskId).map(member -> seen.reports().get(member.name()));
    }

    /**
     * Returns the number of partitions that no owner can serve, since it reaches fewer than R ready owners, or fewer
     * than W nodes that may take a write.
     */
    public long unavailablePartitions(KeyValueStoreSpec spec) {
        int reads = spec.replication().readQuorum();
        int writes = spec.replication().writeQuorum();
        boolean isStrict = spec.replication().quorum() == QuorumMode.Strict;
        return ring.placements().stream()
                .filter(placement -> placement.readers().stream()
                        .filter(ready::contains)
                        .noneMatch(coordinator -> {
                            Set<DiskId> missing = cutOff.getOrDefault(coordinator, Set.of());
                            long owners = placement.readers().stream()
                                    .filter(owner -> ready.contains(owner) && !missing.contains(owner))
                                    .count();
                            return owners >= reads && (isStrict ? owners : ready.size() - missing.size()) >= writes;
                        }))
                .count();
    }

    /** Returns a ready node that cannot reach others that are ready, with their names, as a part of a sentence. */
    public Optional<String> cutOff() {
        for (Member member : Members.present(ring)) {
            Set<DiskId> missing = cutOff.getOrDefault(member.id(), Set.of());
            List<String> names = missing.stream()
                    .flatMap(diskId -> ring.member(diskId).stream())
                    .map(Member::name)
                    .sorted()
                    .toList();
            if (!names.isEmpty()) {
                return Optional.of(member.name() + " cannot reach " + Obstacles.listed(names));
            }
        }
        return Optional.empty();
    }

    /** Returns the names of nodes that own partitions. */
    public Set<String> owners() {
        Set<DiskId> owners = new HashSet<>();
        ring.placements().forEach(placement -> owners.addAll(placement.owners()));
        return Members.present(ring).stream()
                .filter(member -> owners.contains(member.id()))
                .map(Member::name)
                .collect(Collectors.toSet());
    }

    public long moving() {
        return ring.placements().stream()
                .filter(placement -> placement.phase() != Placement.Phase.STABLE)
                .count();
    }

    /** Returns 100 when the fullest node holds exactly its share, and nodes that should hold nothing hold nothing. */
    public int balancePercent() {
        double fullest = 1;
        double misplaced = 0;
        for (Map.Entry<DiskId, Double> share : target.entrySet()) {
            if (share.getValue() > 0) {
                fullest = Math.max(fullest, actualShare(share.getKey()) / share.getValue());
            } else {
                misplaced += actualShare(share.getKey());
            }
        }
        return (int) Math.round(Math.min(100 / fullest, 100 * (1 - misplaced)));
    }

    /** Returns the smallest number of replicas that a node should hold. With few, shares can only be met coarsely. */
    public double fewestReplicas() {
        double all = (double) ring.factor() * ring.partitions();
        return target.values().stream()
                .filter(share -> share > 0)
                .mapToDouble(share -> share * all)
                .min()
                .orElse(0);
    }

    /** Returns the nodes that cannot have the share that their weight asks for. */
    public List<String> capped() {
        List<Member> active = Members.present(ring).stream()
                .filter(member -> member.state() == Member.State.ACTIVE)
                .toList();
        double weights = active.stream().mapToDouble(Member::weight).sum();
        return active.stream()
                .filter(member -> Math.abs(targetShare(member.id()) * weights / member.weight() - 1) > NEAR)
                .map(member -> "%s %.3g instead of %.3g"
                        .formatted(member.name(), targetShare(member.id()), member.weight() / weights))
                .toList();
    }

    /** Returns the number of partitions that have two owners on one host. */
    public long partitionsSharingHosts() {
        return partitionsSharing(
                member -> Optional.ofNullable(seen.pods().get(member.name())).flatMap(NodePod::host));
    }

    /** Returns the number of partitions that have two owners in one place. Lost disks are in none. */
    public long partitionsSharing(Function<Member, Optional<String>> placeOf) {
        Map<DiskId, String> places = new HashMap<>();
        Members.present(ring)
                .forEach(member -> placeOf.apply(member).ifPresent(place -> places.put(member.id(), place)));
        Set<String> taken = new HashSet<>();
        long sharing = 0;
        for (Placement placement : ring.placements()) {
            taken.clear();
            boolean isShared = false;
            for (DiskId owner : placement.owners()) {
                String place = places.get(owner);
                isShared |= place != null && !taken.add(place);
            }
            sharing += isShared ? 1 : 0;
        }
        return sharing;
    }
}
