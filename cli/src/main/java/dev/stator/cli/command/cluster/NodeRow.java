package dev.stator.cli.command.cluster;

import dev.stator.cli.local.ClusterFile;
import dev.stator.operator.plan.status.FullReplication;
import dev.stator.ring.status.MemberStatus;
import dev.stator.ring.status.StatusDocument;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One node in {@code stator status}. Pure.
 *
 * @param status its {@code /status}; empty if it is stopped or has not answered
 */
record NodeRow(ClusterFile.Node node, Optional<StatusDocument> status) {

    String state() {
        return node.pid().isEmpty() ? "stopped" : status.map(NodeRow::stateOf).orElse("unresponsive");
    }

    /** Returns the epoch of the node's ring; 0 without a ring or an answer. */
    long epoch() {
        return status.map(said -> said.epoch).orElse(0L);
    }

    Optional<Integer> partitions() {
        return status.map(said -> Objects.requireNonNullElse(said.owned, 0));
    }

    Optional<MemberStatus> member() {
        return status.flatMap(said -> said.members().stream()
                .filter(member -> member.storeId.equals(said.storeId))
                .findFirst());
    }

    OptionalLong hintedBytes() {
        return status.map(StatusDocument::hintedBytes).orElse(OptionalLong.empty());
    }

    Optional<String> quarantine() {
        return status.flatMap(StatusDocument::quarantineAndAdvice);
    }

    String seenBy(PeerViews peers) {
        return peers.of(status.map(NodeRow::diskId).orElse(node.name()));
    }

    FullReplication.Node replication() {
        return new FullReplication.Node(
                node.name(),
                state(),
                status.isPresent() ? OptionalLong.of(epoch()) : OptionalLong.empty(),
                hintedBytes(),
                status.map(said -> StatusDocument.optional(said.treePairsDue)).orElse(OptionalLong.empty()));
    }

    /** Returns the node's fields in {@code stator status --json}. */
    Map<String, Object> fields(PeerViews peers) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", node.name());
        fields.put("state", state());
        fields.put("pid", node.pid().isPresent() ? node.pid().getAsLong() : null);
        fields.put("url", node.url());
        fields.put("admin", node.admin());
        status.ifPresent(said -> addAnswer(fields, said));
        fields.put("seen", seenBy(peers));
        return fields;
    }

    private void addAnswer(Map<String, Object> fields, StatusDocument said) {
        fields.put("storeId", diskId(said));
        fields.put("epoch", epoch());
        fields.put("owned", partitions().orElseThrow());
        member().ifPresent(member -> {
            fields.put("weight", member.weight);
            fields.put("targetShare", member.targetShare);
            fields.put("actualShare", member.actualShare);
        });
        hintedBytes().ifPresent(bytes -> fields.put("hintedBytes", bytes));
        if (said.disk.usedShare != null) {
            fields.put("diskUsedShare", said.disk.usedShare);
            fields.put("diskState", said.disk.state);
        }
        quarantine().ifPresent(why -> fields.put("inDoubt", why));
        StatusDocument.optional(said.treePairsDue).ifPresent(pairs -> fields.put("treePairsDue", pairs));
    }

    private static String diskId(StatusDocument status) {
        return Objects.requireNonNullElse(status.storeId, "");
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
