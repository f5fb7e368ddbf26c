package dev.stator.cli.command.cluster;

import dev.stator.cli.local.ClusterFile;
import dev.stator.operator.admin.NodeAdmin;
import dev.stator.operator.plan.status.FullReplication;
import dev.stator.ring.link.LinkReport;
import dev.stator.ring.status.MemberStatus;
import dev.stator.ring.status.StatusDocument;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The state of a local cluster, read from the {@code /status} of its nodes.
 *
 * @param epoch of the newest ring that a node has; 0 where none has one
 * @param nodes each with the fields that {@code stator status --json} shows
 */
record ClusterStatus(String name, long epoch, List<Map<String, Object>> nodes, List<LinkReport> links) {

    /** Asks every node that has a process. */
    static ClusterStatus read(ClusterFile cluster) {
        List<Map<String, Object>> nodes = new ArrayList<>();
        PeerViews views = new PeerViews();
        Map<String, List<LinkReport>> links = new LinkedHashMap<>();
        long epoch = 0;
        for (ClusterFile.Node node : cluster.nodes()) {
            Optional<StatusDocument> status =
                    node.pid().isPresent() ? NodeAdmin.status(node.admin()) : Optional.<StatusDocument>empty();
            Map<String, Object> entry = described(node, status);
            epoch = Math.max(epoch, (Long) entry.getOrDefault("epoch", 0L));
            nodes.add(entry);
            status.ifPresent(views::add);
            status.flatMap(StatusDocument::linkReports).ifPresent(own -> links.put(node.name(), own));
        }
        nodes.forEach(
                node -> node.put("seen", views.of(String.valueOf(node.getOrDefault("storeId", node.get("name"))))));
        return new ClusterStatus(cluster.name(), epoch, nodes, summedUp(links));
    }

    private static List<LinkReport> summedUp(Map<String, List<LinkReport>> nodes) {
        Map<String, LinkReport> links = new LinkedHashMap<>();
        nodes.values().stream()
                .flatMap(List::stream)
                .forEach(link -> links.computeIfAbsent(
                        link.clusterId(), id -> LinkReport.ofStore(link.name(), id, nodes, Set.of())));
        return List.copyOf(links.values());
    }

    FullReplication.Verdict fullReplication() {
        return FullReplication.of(
                epoch, nodes.stream().map(ClusterStatus::account).toList());
    }

    /** Returns the fields of {@code stator status --json}. */
    Map<String, Object> asMap() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("name", name);
        all.put("epoch", epoch);
        FullReplication.Verdict verdict = fullReplication();
        boolean isFull = verdict.answer() == FullReplication.Answer.YES;
        all.put("fullyReplicated", isFull);
        if (!isFull) {
            all.put("fullyReplicatedReason", verdict.message());
        }
        all.put("nodes", nodes);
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

    private static Map<String, Object> described(ClusterFile.Node node, Optional<StatusDocument> status) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("name", node.name());
        entry.put(
                "state", node.pid().isEmpty() ? "stopped" : status.isEmpty() ? "unresponsive" : stateOf(status.get()));
        entry.put("pid", node.pid().isPresent() ? node.pid().getAsLong() : null);
        entry.put("url", node.url());
        entry.put("admin", node.admin());
        status.ifPresent(said -> addReport(entry, said));
        return entry;
    }

    private static void addReport(Map<String, Object> entry, StatusDocument status) {
        entry.put("storeId", Objects.requireNonNullElse(status.storeId, ""));
        entry.put("epoch", Objects.requireNonNullElse(status.epoch, 0L));
        entry.put("owned", Objects.requireNonNullElse(status.owned, 0));
        for (MemberStatus member : status.members()) {
            if (member.storeId.equals(status.storeId)) {
                entry.put("weight", member.weight);
                entry.put("targetShare", member.targetShare);
                entry.put("actualShare", member.actualShare);
            }
        }
        status.hintedBytes().ifPresent(bytes -> entry.put("hintedBytes", bytes));
        if (status.disk.usedShare != null) {
            entry.put("diskUsedShare", status.disk.usedShare);
            entry.put("diskState", status.disk.state);
        }
        status.quarantineAndAdvice().ifPresent(why -> entry.put("inDoubt", why));
        StatusDocument.optional(status.treePairsDue).ifPresent(pairs -> entry.put("treePairsDue", pairs));
    }

    private static FullReplication.Node account(Map<String, Object> node) {
        return new FullReplication.Node(
                String.valueOf(node.get("name")),
                String.valueOf(node.get("state")),
                number(node, "epoch"),
                number(node, "hintedBytes"),
                number(node, "treePairsDue"));
    }

    private static OptionalLong number(Map<String, Object> node, String field) {
        return node.get(field) instanceof Long number ? OptionalLong.of(number) : OptionalLong.empty();
    }

    private static String stateOf(StatusDocument status) {
        if (status.inDoubt != null) {
            return "in doubt";
        } else if (!status.ready) {
            return "not ready";
        }
        return status.unfilled > 0 || replacesADisk(status) ? "filling" : FullReplication.READY;
    }

    /** Returns whether an earlier disk of the node still owns partitions. They move in several rounds. */
    private static boolean replacesADisk(StatusDocument status) {
        return status.members().stream()
                .filter(member -> member.name.equals(status.name))
                .filter(member -> !member.storeId.equals(status.storeId))
                .anyMatch(member -> member.actualShare > 0);
    }
}
