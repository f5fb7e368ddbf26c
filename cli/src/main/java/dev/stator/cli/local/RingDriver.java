package dev.stator.cli.local;

import dev.stator.operator.admin.AdminException;
import dev.stator.operator.admin.NodeAdmin;
import dev.stator.operator.admin.RingPublisher;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodeSlot;
import dev.stator.operator.api.Replication;
import dev.stator.operator.certificate.InternodeIdentity;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import dev.stator.ring.change.DiskReport;
import dev.stator.ring.change.Limits;
import dev.stator.ring.change.Progress;
import dev.stator.ring.change.RingChange;
import dev.stator.ring.change.SilentDisks;
import dev.stator.ring.change.Target;
import dev.stator.ring.change.TransferRate;
import dev.stator.ring.plan.PlacementPlanner;
import dev.stator.ring.status.StatusDocument;
import dev.stator.ring.text.CountText;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Changes the ring of a local cluster, step by step, until it is the manifest. The operator does the same on
 * Kubernetes; both ask {@link RingChange}. One step:
 *
 * <ol>
 *   <li>Each running node reports its disk ID and its progress.
 *   <li>{@link RingChange} decides the next ring, which is recorded in the cluster's directory.
 *   <li>Each node with an older ring gets the recorded one.
 * </ol>
 *
 * The process may end between any two of these; the next step continues from the recorded ring. One thread calls all
 * methods.
 */
final class RingDriver {
    private final RingFile file;
    private final RingPublisher publisher;
    private final SilentDisks silent = new SilentDisks();
    private final GivenUpDisks givenUp = new GivenUpDisks();
    private Set<String> answering = Set.of();

    /** The {@code /status} of a running node. */
    private record Observation(DiskId diskId, long epoch, Optional<DiskReport> report, TransferRate rate) {}

    RingDriver(RingFile file, RingPublisher publisher) {
        this.file = file;
        this.publisher = publisher;
    }

    GivenUpDisks givenUp() {
        return givenUp;
    }

    /**
     * Takes one step.
     *
     * @param store the manifest of the cluster
     * @param nodes all nodes that may have a process, leaving ones included
     */
    ChangeState step(KeyValueStore store, Identity identity, Collection<String> nodes) throws Failure {
        Map<String, Observation> observed = observe(identity, nodes);
        Optional<RingState> present = file.read();
        if (present.isEmpty()) {
            return first(store, identity, observed);
        }
        RingState ring = present.get();
        Map<String, DiskId> disks = new HashMap<>();
        observed.forEach((node, what) -> disks.put(node, what.diskId()));
        Target target = new Target(nodes(store, identity, observed), Set.of(), givenUp.in(ring, disks));
        Map<DiskId, DiskReport> reports = new HashMap<>();
        observed.values().forEach(node -> node.report().ifPresent(report -> reports.put(node.diskId(), report)));
        Replication replication = store.getSpec().replication();
        Limits limits = new Limits(replication.readQuorum(), replication.writeQuorum());
        Instant monotonic = Instant.EPOCH.plusNanos(System.nanoTime());
        RingChange change = RingChange.next(ring, target, reports, silent.of(ring, disks.values(), monotonic), limits);
        TransferRate rate =
                observed.values().stream().map(Observation::rate).reduce(TransferRate.NONE, TransferRate::plus);
        if (change instanceof RingChange.Publish publish) {
            file.write(publish.ring());
            publish(publish.ring(), identity, observed);
            return ChangeState.changing(publish.progress(), publish.story()).at(rate);
        }
        publish(ring, identity, observed);
        return change instanceof RingChange.Hold hold
                ? ChangeState.waiting(
                                hold.progress(), hold.message(), hold.reason().isWarning())
                        .at(rate)
                : ChangeState.done(new Progress(ring.factor() * ring.partitions(), 0, 0));
    }

    private ChangeState first(KeyValueStore store, Identity identity, Map<String, Observation> observed)
            throws Failure {
        int factor = store.getSpec().replication().factor();
        int partitions = store.getSpec().partitions();
        Progress progress = new Progress(factor * partitions, 0, 0);
        List<Member> members = new ArrayList<>();
        for (Target.Node node : nodes(store, identity, observed)) {
            if (node.disk().isEmpty()) {
                return ChangeState.waiting(progress, "waiting for " + node.name() + " to report its disk ID", false);
            }
            Target.Disk disk = node.disk().get();
            members.add(Member.joining(disk.diskId(), node.name(), disk.zone(), node.weight(), disk.endpoint()));
        }
        RingState ring = PlacementPlanner.firstRing(identity.clusterId(), members, factor, partitions);
        file.write(ring);
        publish(ring, identity, observed);
        return ChangeState.changing(
                progress, "the first ring: " + partitions + " partitions, " + CountText.of(factor, "owner") + " each");
    }

    private Map<String, Observation> observe(Identity identity, Collection<String> nodes) {
        Map<String, Observation> observed = new LinkedHashMap<>();
        for (String node : nodes) {
            StatusDocument status =
                    NodeAdmin.status(identity.portsOf(node).adminUrl()).orElse(null);
            if (status != null && status.storeId != null) {
                long epoch = Objects.requireNonNullElse(status.epoch, 0L);
                observed.put(
                        node,
                        new Observation(
                                DiskId.parse(status.storeId), epoch, status.diskReport(), status.transferRate()));
            }
        }
        answering = Set.copyOf(observed.keySet());
        return observed;
    }

    /** Returns the nodes that have answered in the last step. */
    Set<String> answering() {
        return answering;
    }

    private static List<Target.Node> nodes(KeyValueStore store, Identity identity, Map<String, Observation> observed) {
        List<Target.Node> nodes = new ArrayList<>();
        for (NodeSlot slot : store.nodes()) {
            Optional<Target.Disk> disk = Optional.ofNullable(observed.get(slot.name()))
                    .map(what -> new Target.Disk(
                            what.diskId(),
                            slot.name(), // each process is a failure domain of its own
                            endpoint(identity, slot.name())));
            nodes.add(new Target.Node(slot.name(), slot.capacityWeight(), disk));
        }
        return nodes;
    }

    static Endpoint endpoint(Identity identity, String node) {
        NodePorts ports = identity.portsOf(node);
        return new Endpoint("127.0.0.1", ports.http(), ports.internode());
    }

    /**
     * Sends the ring to all nodes that have an older one. A node that does not answer gets it from its peers or in the
     * next step.
     */
    private void publish(RingState ring, Identity identity, Map<String, Observation> observed) {
        for (Map.Entry<String, Observation> node : observed.entrySet()) {
            Optional<Member> member = ring.member(node.getValue().diskId());
            if (member.isEmpty()
                    || ring.removed().contains(node.getValue().diskId())
                    || node.getValue().epoch() >= ring.epoch().number()) {
                continue;
            }
            try {
                publisher.publish(
                        ring,
                        new RingPublisher.Node(
                                node.getKey(),
                                InetAddress.getLoopbackAddress(),
                                identity.portsOf(node.getKey()).internode(),
                                InternodeIdentity.node(identity.clusterId(), node.getKey())));
            } catch (AdminException e) {
                // the node is stopping or hangs
            }
        }
    }
}
