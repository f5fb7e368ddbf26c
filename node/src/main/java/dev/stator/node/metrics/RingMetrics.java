package dev.stator.node.metrics;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Liveness;
import dev.stator.ring.DiskId;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The metrics of one scrape that follow from a node's view of the ring. Without a view, they are 0 or empty. */
final class RingMetrics {
    private final GaugeMetricFamily members =
            labelled("stator_members", "Members of the ring, by whether this node can reach them.", "state");
    private final GaugeMetricFamily membersSeen =
            labelled("stator_members_seen", "Members of the ring, by their state in gossip.", "liveness");
    private final GaugeMetricFamily peerFaults = labelled(
            "stator_peer_fault",
            "1 for a peer that is unreachable, quarantined or slow, or has lost its disk; at most 16 peers.",
            "peer",
            "cause");
    private final GaugeMetricFamily withoutQuorum = labelled(
            "stator_partitions_without_quorum",
            "Partitions of which this node reaches too few replicas for reads or writes.");
    private long slowMembers;

    private RingMetrics() {}

    static List<MetricFamilySamples> of(Optional<ClusterView> view, StoreSettings settings, boolean isQuarantined) {
        RingMetrics metrics = new RingMetrics();
        view.ifPresent(present -> metrics.add(present, settings, isQuarantined));
        return List.of(
                flag(
                        "stator_in_doubt",
                        "1 if this node is quarantined after a disk rollback or damage, and serves no requests.",
                        isQuarantined),
                new GaugeMetricFamily(
                        "stator_ring_epoch",
                        "The epoch of the current ring; 0 without one.",
                        view.map(now -> (double) now.ring().epoch().number()).orElse(0.0)),
                metrics.members,
                metrics.membersSeen,
                new GaugeMetricFamily(
                        "stator_members_slow",
                        "Members that answer much later than others; reads ask them last.",
                        (double) metrics.slowMembers),
                metrics.peerFaults,
                metrics.withoutQuorum,
                flag(
                        "stator_in_ring",
                        "1 if this node's disk is a member of the ring.",
                        view.filter(now -> now.isAdmitted(now.self())).isPresent()),
                flag(
                        "stator_clock_wrong",
                        "1 if this node's clock differs by more than 250 ms from the median of its peers.",
                        view.filter(ClusterView::isClockOff).isPresent()));
    }

    private void add(ClusterView view, StoreSettings settings, boolean isQuarantined) {
        PeerFaults faults = new PeerFaults(view);
        Set<DiskId> present = faults.present();
        long reachable = count(present, view::isReachable);
        members.addMetric(List.of("reachable"), (double) reachable);
        members.addMetric(List.of("unreachable"), (double) (present.size() - reachable));
        for (Liveness liveness : Liveness.values()) {
            membersSeen.addMetric(
                    List.of(label(liveness)), (double) count(present, member -> view.liveness(member) == liveness));
        }
        slowMembers = view.slowMarksCount(present) ? count(present, view::isSlow) : 0;
        faults.named().forEach(fault -> peerFaults.addMetric(List.of(fault.peer(), label(fault.cause())), 1));
        withoutQuorum.addMetric(List.of(), (double) faults.partitionsWithoutQuorum(settings, isQuarantined));
    }

    private static long count(Set<DiskId> members, Predicate<DiskId> counts) {
        return members.stream().filter(counts).count();
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static GaugeMetricFamily labelled(String name, String help, String... labels) {
        return new GaugeMetricFamily(name, help, List.of(labels));
    }

    private static GaugeMetricFamily flag(String name, String help, boolean isSet) {
        return new GaugeMetricFamily(name, help, isSet ? 1 : 0);
    }
}
