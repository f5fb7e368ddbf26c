package dev.stator.cli.command.cluster;

import dev.stator.cli.local.ClusterFile;
import dev.stator.operator.admin.NodeAdmin;
import dev.stator.operator.plan.status.FullReplication;
import dev.stator.ring.link.LinkReport;
import dev.stator.ring.status.StatusDocument;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The state of a local cluster, read from the {@code /status} of its nodes. */
record ClusterStatus(String name, List<NodeRow> nodes, PeerViews peers, List<LinkReport> links) {

    /** Asks every node that has a process. */
    static ClusterStatus read(ClusterFile cluster) {
        List<NodeRow> nodes = new ArrayList<>();
        PeerViews peers = new PeerViews();
        Map<String, List<LinkReport>> links = new LinkedHashMap<>();
        for (ClusterFile.Node node : cluster.nodes()) {
            Optional<StatusDocument> status =
                    node.pid().isPresent() ? NodeAdmin.status(node.admin()) : Optional.<StatusDocument>empty();
            nodes.add(new NodeRow(node, status));
            status.ifPresent(peers::add);
            status.flatMap(StatusDocument::linkReports).ifPresent(own -> links.put(node.name(), own));
        }
        return new ClusterStatus(cluster.name(), nodes, peers, summedUp(links));
    }

    private static List<LinkReport> summedUp(Map<String, List<LinkReport>> nodes) {
        Map<String, LinkReport> links = new LinkedHashMap<>();
        nodes.values().stream()
                .flatMap(List::stream)
                .forEach(link -> links.computeIfAbsent(
                        link.clusterId(), id -> LinkReport.ofStore(link.name(), id, nodes, Set.of())));
        return List.copyOf(links.values());
    }

    /** Returns the epoch of the newest ring that a node has; 0 where none has one. */
    long epoch() {
        return nodes.stream().mapToLong(NodeRow::epoch).max().orElse(0);
    }

    FullReplication.Verdict fullReplication() {
        return FullReplication.of(
                epoch(), nodes.stream().map(NodeRow::replication).toList());
    }

    /** Returns the fields of {@code stator status --json}. */
    Map<String, Object> asMap() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("name", name);
        all.put("epoch", epoch());
        FullReplication.Verdict verdict = fullReplication();
        boolean isFull = verdict.answer() == FullReplication.Answer.YES;
        all.put("fullyReplicated", isFull);
        if (!isFull) {
            all.put("fullyReplicatedReason", verdict.message());
        }
        all.put("nodes", nodes.stream().map(node -> node.fields(peers)).toList());
        if (!links.isEmpty()) {
            all.put("links", links.stream().map(ClusterStatus::fields).toList());
        }
        return all;
    }

    private static Map<String, Object> fields(LinkReport link) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("name", link.name());
        entry.put("state", link.state());
        entry.put("lagSeconds", link.lagSeconds());
        entry.put("message", link.message());
        return entry;
    }
}
