package dev.stator.node.http.admin;

import dev.stator.node.build.Build;
import dev.stator.node.http.RingResource;
import dev.stator.node.kernel.HintedFor;
import dev.stator.node.kernel.NodeStatus;
import dev.stator.node.kernel.TransferReport;
import dev.stator.node.message.TransferProgress;
import dev.stator.node.view.LinkSeen;
import dev.stator.node.view.MemberSeen;
import dev.stator.ring.Member;
import dev.stator.ring.link.LinkReport;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The page {@code /status} of the admin port (docs/reference/API.md). */
record StatusPage(NodeStatus now, Path data, String version) {
    /**
     * Returns what the operator reads of each node in each pass. The size of this page follows the number of
     * unreachable members, and not that of all members.
     */
    Map<String, Object> brief() {
        List<Member> members = now.view().stream()
                .flatMap(view -> view.ring().members().values().stream().filter(each -> view.isAdmitted(each.id())))
                .toList();
        Map<String, Object> body = common();
        body.put("hintedBytes", now.hints().stream().mapToLong(HintedFor::bytes).sum());
        body.put(
                "unreachable",
                members.stream()
                        .filter(member -> !now.view().orElseThrow().isReachable(member.id()))
                        .map(member -> member.id().toString())
                        .toList());
        body.put(
                LinkReport.STATUS_FIELD,
                now.links().stream()
                        .map(link -> report(link, now.owned())
                                .toBriefMap(members.stream().map(Member::name).toList()))
                        .toList());
        body.put("disk", Map.of("state", now.diskState().name().toLowerCase(Locale.ROOT)));
        return body;
    }

    private Map<String, Object> common() {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("name", now.name());
        body.put("version", version);
        body.put("commit", Build.COMMIT);
        body.put("storeId", now.diskId().toString());
        body.put("clusterId", now.clusterId());
        body.put("incarnation", String.format("%016x", now.incarnation()));
        body.put("ready", now.isReady());
        now.quarantine().ifPresent(quarantine -> {
            body.put("inDoubt", quarantine.reason());
            body.put("inDoubtAdvice", quarantine.advice());
        });
        body.put("epoch", now.ring().map(ring -> ring.epoch().number()).orElse(0L));
        body.put("ringHash", now.ring().map(ring -> ring.hash().toString()).orElse(""));
        body.put("hintsNeeded", now.holdsNeededHints());
        TransferReport report = now.report();
        body.put("hintsTotal", report.hintsTotal());
        body.put("settled", report.settled());
        body.put("unfilled", report.unfilled().size());
        body.put("unfilledPartitions", report.unfilled());
        body.put("sealed", report.isSealed());
        body.put("treePairsDue", now.treePairsDue());
        body.put("transferBytesLeft", report.bytesLeft());
        body.put("transferBytesPerSecond", report.rate().bytesPerSecond());
        body.put("transferReplicasPerSecond", report.rate().replicasPerSecond());
        body.put("partitionBytes", now.partitionBytes());
        return body;
    }

    Map<String, Object> whole() throws IOException {
        Map<String, Object> body = common();
        body.put("owned", now.owned());
        Map<String, Object> hints = new LinkedHashMap<>();
        for (HintedFor kept : now.hints()) {
            hints.put(
                    kept.target().toString(),
                    Map.of(
                            "count", kept.hints(),
                            "bestEffort", kept.bestEffort(),
                            "bytes", kept.bytes(),
                            "oldestSeconds", kept.oldestMillis() / 1000));
        }
        body.put("hints", hints);
        body.put("transfers", transfers(now.report()));
        body.put("members", members());
        body.put(
                LinkReport.STATUS_FIELD,
                now.links().stream()
                        .map(link -> report(link, now.owned()).toMap())
                        .toList());
        FileStore disk = Files.getFileStore(data);
        body.put(
                "disk",
                Map.of(
                        "path", data.toString(),
                        "totalBytes", disk.getTotalSpace(),
                        "freeBytes", disk.getUsableSpace(),
                        "dataBytes", databaseBytes(),
                        "usedBytes", now.disk().usedBytes(),
                        "capacityBytes", now.disk().capacityBytes(),
                        "usedShare", now.disk().share(),
                        "state", now.diskState().name().toLowerCase(Locale.ROOT)));
        return body;
    }

    /** Returns the size of the database, without other files on the disk. */
    private long databaseBytes() {
        File[] files = data.resolve("db").toFile().listFiles((folder, name) -> name.matches(".*\\.(sst|blob|log)"));
        return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
    }

    static LinkReport report(LinkSeen link, int ownedPartitions) {
        LinkReport.State state =
                switch (link.state()) {
                    case IN_STEP -> LinkReport.State.InStep;
                    case CATCHING_UP -> LinkReport.State.CatchingUp;
                    case UNREACHABLE -> LinkReport.State.Unreachable;
                    case REFUSED -> LinkReport.State.Refused;
                    case PAUSED -> LinkReport.State.Paused;
                };
        return new LinkReport(
                link.store().name(),
                link.store().clusterId(),
                state,
                link.lagMillis() / 1000,
                link.withProgress(ownedPartitions).message(),
                link.store().sweep(),
                link.store().isRestored(),
                link.reliesOn());
    }

    private static List<Map<String, Object>> transfers(TransferReport report) {
        List<Map<String, Object>> transfers = new ArrayList<>();
        for (TransferProgress copy : report.transfers()) {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("partition", copy.partition());
            entry.put("from", copy.from().toString());
            entry.put("to", copy.to().toString());
            entry.put("records", copy.records());
            entry.put("bytes", copy.bytes());
            entry.put("share", copy.share());
            transfers.add(entry);
        }
        return transfers;
    }

    /** The members of the ring, with their generations as gossip reports them. */
    private List<Map<String, Object>> members() {
        List<Map<String, Object>> members =
                now.view().map(RingResource::members).orElse(List.of());
        Map<String, MemberSeen> seen = new HashMap<>();
        now.members().forEach(member -> seen.put(member.record().diskId().toString(), member));
        for (Map<String, Object> member : members) {
            MemberSeen gossip = seen.get(String.valueOf(member.get("storeId")));
            if (gossip != null && gossip.record().isHeard()) {
                member.put("life", gossip.record().generation().counter());
                member.put("heardEpoch", gossip.record().ring().epoch());
                gossip.sinceMillis()
                        .ifPresent(millis ->
                                member.put("since", Instant.ofEpochMilli(millis).toString()));
            }
        }
        return members;
    }
}
