package dev.stator.operator.plan.model;

import dev.stator.ring.DiskId;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import dev.stator.ring.change.TransferRate;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of a store at one moment, read from the API and from the nodes. What could not be read is absent.
 *
 * @param ring the ring in the store's ConfigMap
 * @param heldRing the newest ring that nodes hold, if it is not {@code ring} nor older, and could be read
 * @param pools StatefulSets by pool
 * @param pods by name
 * @param reports of the nodes that answered, by name
 * @param zones the failure domains in which nodes are now, by their names; each is a {@link dev.stator.ring.Location}
 * @param growable whether volumes of a storage class may grow, by its name
 * @param silent members of the ring whose nodes have not answered for a while
 */
public record Observed(
        String clusterId,
        Optional<RingState> ring,
        Optional<RingState> heldRing,
        SortedMap<String, PoolState> pools,
        SortedMap<String, NodePod> pods,
        SortedMap<String, NodeReport> reports,
        Map<String, String> zones,
        List<Volume> volumes,
        Map<String, Boolean> growable,
        Set<DiskId> silent,
        Budget.Live budget,
        Hosts hosts) {

    public Observed {
        pools = new TreeMap<>(pools);
        pods = new TreeMap<>(pods);
        reports = new TreeMap<>(reports);
        zones = Map.copyOf(zones);
        volumes = List.copyOf(volumes);
        growable = Map.copyOf(growable);
        silent = Set.copyOf(silent);
    }

    /** The state before any object of the store exists. */
    public static Observed nothing(String clusterId) {
        return new Observed(
                clusterId,
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                Map.of(),
                List.of(),
                Map.of(),
                Set.of(),
                Budget.Live.MISSING,
                Hosts.NONE);
    }

    /** Returns the newest ring that nodes hold, or else the recorded one. */
    public Optional<RingState> knownRing() {
        return heldRing.or(() -> ring);
    }

    /** Whether the pods of all nodes of the ring are ready. */
    public boolean areMembersReady() {
        return ring.stream().flatMap(known -> Members.names(known).stream()).allMatch(this::isReady);
    }

    public boolean isReady(String node) {
        NodePod pod = pods.get(node);
        return pod != null && pod.isReady();
    }

    /** Returns about how many bytes a replica takes, on nodes that have any; empty while no node reports it. */
    public OptionalLong replicaBytes() {
        LongSummaryStatistics reported = reports.values().stream()
                .flatMapToLong(report -> report.replicaBytes().stream())
                .filter(bytes -> bytes > 0)
                .summaryStatistics();
        boolean isReported = reports.values().stream()
                .anyMatch(report -> report.replicaBytes().isPresent());
        return isReported ? OptionalLong.of(Math.round(reported.getAverage())) : OptionalLong.empty();
    }

    /** Returns how fast replicas are copied to all nodes together. */
    public TransferRate transferRate() {
        return reports.values().stream().map(NodeReport::transferRate).reduce(TransferRate.NONE, TransferRate::plus);
    }

    /** The newest epoch that a node reports. */
    public RingEpoch highestEpoch() {
        return reports.values().stream()
                .map(NodeReport::epoch)
                .max(RingEpoch::compareTo)
                .orElse(RingEpoch.NONE);
    }
}
