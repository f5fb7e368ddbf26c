package dev.stator.node;

import dev.stator.node.config.NodeConfig;
import dev.stator.node.control.LinksWatcher;
import dev.stator.node.kernel.Kernel;
import dev.stator.node.kernel.NodeStatus;
import dev.stator.node.kernel.Shard;
import dev.stator.node.port.Span;
import dev.stator.node.rocks.RocksEngine;
import dev.stator.node.rollback.QuarantineAdvice;
import dev.stator.node.system.DiskGauge;
import dev.stator.node.view.ClusterView;
import dev.stator.node.wire.LocalNode;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Gathers the status of a running node from its parts, and decides whether it is ready. Any thread. */
final class StatusReader {
    private static final int PARTITIONS_SAMPLED = 16;

    private final long startedMillis = System.currentTimeMillis();
    private final NodeConfig config;
    private final LocalNode self;
    private final Kernel kernel;
    private final Shard firstShard;
    private final RocksEngine engine;
    private final DiskGauge disk;
    private final LinksWatcher links;
    private final BooleanSupplier isStopping;

    StatusReader(
            NodeConfig config,
            LocalNode self,
            Kernel kernel,
            Shard firstShard,
            RocksEngine engine,
            DiskGauge disk,
            LinksWatcher links,
            BooleanSupplier isStopping) {
        this.config = config;
        this.self = self;
        this.kernel = kernel;
        this.firstShard = firstShard;
        this.engine = engine;
        this.disk = disk;
        this.links = links;
        this.isStopping = isStopping;
    }

    NodeStatus read(boolean isWarm) {
        Optional<ClusterView> view = kernel.view();
        Optional<NodeStatus.Quarantine> quarantine =
                kernel.quarantine().map(why -> new NodeStatus.Quarantine(why, advice(view)));
        List<String> notReady = notReadyBecause(view, quarantine);
        if (notReady.isEmpty() && !isWarm) {
            notReady.add("the node is warming up, and serves only as a replica");
        }
        return new NodeStatus(
                config.name(),
                self.id(),
                config.settings().clusterId(),
                firstShard.incarnation(),
                notReady.isEmpty(),
                notReady,
                view,
                kernel.hints(),
                kernel.holdsNeededHints() || engine.isDamaged(), // the hints of a damaged disk are unknown
                kernel.treePairsDue(),
                kernel.members(),
                kernel.report(),
                disk.last(),
                partitionBytes(view),
                links.seen(),
                quarantine);
    }

    /** Whether the node is ready, but for its warm-up. */
    boolean mayServe() {
        return notReadyBecause(kernel.view(), Optional.empty()).isEmpty()
                && kernel.quarantine().isEmpty(); // last, since a quarantine ends the asking; and without its advice
    }

    /**
     * Depends on local facts only: if unreachable peers made a node unready, the loss of one rack would empty the
     * Service. The operator takes a node that is cut off out of the Service, since it sees the others.
     */
    private List<String> notReadyBecause(Optional<ClusterView> view, Optional<NodeStatus.Quarantine> quarantine) {
        List<String> notReady = new ArrayList<>();
        if (isStopping.getAsBoolean()) {
            notReady.add("the node is stopping");
        }
        if (view.isEmpty()) {
            notReady.add("no ring was published yet");
        } else if (view.get().ring().member(self.id()).isEmpty()) {
            notReady.add("this node's disk ID is not in the ring");
        }
        view.flatMap(now -> now.ring().member(self.id()))
                .filter(member -> !self.canBeWith(member.endpoint()))
                .ifPresent(member -> notReady.add(
                        "the ring names this node " + member.endpoint().host()
                                + ", where its disk was copied from: it waits for the operator's next ring"));
        if (quarantine.isPresent()) {
            notReady.add("the node is quarantined: " + quarantine.get().reason() + "; "
                    + quarantine.get().advice());
        } else if (kernel.isAsking()) {
            notReady.add("the node is asking its peers for its last generation, to detect a disk rollback");
        }
        return notReady;
    }

    /** The average over some owned partitions, which all are about equally large. */
    private long partitionBytes(Optional<ClusterView> view) {
        List<Integer> owned = new ArrayList<>();
        view.ifPresent(now -> {
            for (int partition = 0; partition < now.ring().partitions(); partition++) {
                if (now.ring().placement(partition).owners().contains(now.self())) {
                    owned.add(partition);
                }
            }
        });
        int sampled = Math.min(owned.size(), PARTITIONS_SAMPLED);
        long bytes = 0;
        for (int i = 0; i < sampled; i++) {
            int partition = owned.get(i * owned.size() / sampled);
            bytes += engine.recordBytes(Span.of(partition, config.settings().partitions()));
        }
        return sampled == 0 ? 0 : bytes / sampled;
    }

    /** The advice for a quarantined node, which depends on the other members that it can reach. */
    private String advice(Optional<ClusterView> view) {
        Set<DiskId> heard = QuarantineAdvice.settled(kernel.members(), startedMillis, System.currentTimeMillis());
        return view.map(now -> QuarantineAdvice.of(now, heard, config.settings().writeQuorum())
                        .text())
                .orElse(QuarantineAdvice.LATER);
    }
}
