package dev.stator.operator.reconcile;

import dev.stator.operator.desired.RingDocument;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Judges each eviction by the true state of the cluster, and shares no code with the operator's decision. A sudden
 * fault counts once a whole pass has followed it, since no budget can know it before. What evictions and rings cause
 * counts at once, and so does a failed pod that a running operator has seen.
 */
final class EvictionChecker {
    /** A write that a hint and W-1 owners have acknowledged. */
    record HintedWrite(DiskId holder, int partition, Set<DiskId> disks) {
        /** A move or a refill has copied the write to another disk if one of its owners is replaced. */
        boolean restsOn(Set<DiskId> absent, RingState ring) {
            return absent.containsAll(disks)
                    && disks.stream()
                            .allMatch(disk -> disk.equals(holder)
                                    || ring.placement(partition).owners().contains(disk));
        }
    }

    private final FakeCluster cluster;
    private final List<String> violations = new ArrayList<>();

    /** The nodes that are cut off or silent. */
    final Set<String> unreachable = new HashSet<>();

    final List<HintedWrite> hinted = new ArrayList<>();

    /** The nodes with faults since the last whole pass began. */
    final Set<String> unseen = new HashSet<>();

    /** The disks that were lost with their pods. No eviction has caused that, even if no new pod follows. */
    final Set<DiskId> wiped = new HashSet<>();

    EvictionChecker(FakeCluster cluster) {
        this.cluster = cluster;
        cluster.beforeEviction(this::check);
    }

    List<String> violations() {
        return violations;
    }

    /** Returns the other owners of this pod's partitions, by name. */
    List<String> ownersBeside(String pod) {
        RingState ring = ring();
        return ring.neighboursOf(cluster.nodes().diskOf(pod).orElseThrow()).stream()
                .map(disk -> ring.member(disk).orElseThrow().name())
                .sorted()
                .toList();
    }

    RingState ring() {
        ConfigMap head = cluster.all(ConfigMap.class).stream()
                .filter(object -> object.getMetadata().getName().equals("cart-ring"))
                .findFirst()
                .orElseThrow();
        return RingDocument.read(head, List.of());
    }

    /** Returns the disks in the ring that do not serve. */
    Set<DiskId> absent(RingState ring, boolean withUnseen) {
        Set<DiskId> absent = new HashSet<>();
        for (Member member : ring.members().values()) {
            boolean serves = cluster.nodes().diskOf(member.name()).equals(Optional.of(member.id()))
                    && !unreachable.contains(member.name())
                    && pod(member.name()).filter(FakeCluster::isReady).isPresent();
            boolean isUnseen = unseen.contains(member.name())
                    && (wiped.contains(member.id())
                            || pod(member.name()).map(Pod::getStatus).isPresent());
            if (ring.removed().contains(member.id()) || !serves && (withUnseen || !isUnseen)) {
                absent.add(member.id());
            }
        }
        return absent;
    }

    private Optional<Pod> pod(String name) {
        return cluster.all(Pod.class).stream()
                .filter(pod -> pod.getMetadata().getName().equals(name))
                .findFirst();
    }

    private void check(String node) {
        RingState ring = ring();
        Optional<DiskId> evicted = cluster.nodes().diskOf(node);
        if (evicted.isEmpty() || pod(node).orElseThrow().getStatus() == null) {
            return; // it does not run
        }
        if (cluster.all(StatefulSet.class).isEmpty()) {
            violations.add("no StatefulSet replaces the evicted pod " + node);
        }
        Set<DiskId> absent = absent(ring, false);
        absent.add(evicted.get());
        for (Placement placement : ring.placements()) {
            for (List<DiskId> owners : List.of(placement.owners(), placement.newOwners())) {
                List<DiskId> lacking = owners.stream().filter(absent::contains).toList();
                if (lacking.contains(evicted.get()) && lacking.size() > 1) {
                    violations.add("the eviction of " + node + " leaves a partition without " + names(ring, lacking));
                    return;
                }
            }
        }
        for (HintedWrite write : hinted) {
            if (write.disks().contains(evicted.get()) && write.restsOn(absent, ring)) {
                violations.add("the eviction of " + node + " takes the last copy of a write on "
                        + names(ring, List.copyOf(write.disks())));
            }
        }
    }

    private static List<String> names(RingState ring, List<DiskId> disks) {
        return disks.stream()
                .map(disk -> ring.member(disk).orElseThrow().name())
                .toList();
    }
}
