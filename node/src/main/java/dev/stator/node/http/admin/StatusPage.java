package dev.stator.node.http.admin;

import dev.stator.node.build.Build;
import dev.stator.node.http.RingResource;
import dev.stator.node.kernel.HintedFor;
import dev.stator.node.kernel.NodeStatus;
import dev.stator.node.kernel.TransferReport;
import dev.stator.node.view.LinkSeen;
import dev.stator.node.view.MemberSeen;
import dev.stator.ring.Member;
import dev.stator.ring.link.LinkReport;
import dev.stator.ring.status.MemberStatus;
import dev.stator.ring.status.StatusDocument;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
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
    StatusDocument brief() {
        List<Member> members = now.view().stream()
                .flatMap(view -> view.ring().members().values().stream().filter(each -> view.isAdmitted(each.id())))
                .toList();
        StatusDocument page = common();
        page.hintedBytes = now.hints().stream().mapToLong(HintedFor::bytes).sum();
        page.unreachable = members.stream()
                .filter(member -> !now.view().orElseThrow().isReachable(member.id()))
                .map(member -> member.id().toString())
                .toList();
        page.links = now.links().stream()
                .map(link -> report(link, now.owned())
                        .toBriefMap(members.stream().map(Member::name).toList()))
                .toList();
        return page;
    }

    private StatusDocument common() {
        StatusDocument page = new StatusDocument();
        page.name = now.name();
        page.version = version;
        page.commit = Build.COMMIT;
        page.storeId = now.diskId().toString();
        page.clusterId = now.clusterId();
        page.incarnation = String.format("%016x", now.incarnation());
        page.ready = now.isReady();
        now.quarantine().ifPresent(quarantine -> {
            page.inDoubt = quarantine.reason();
            page.inDoubtAdvice = quarantine.advice();
        });
        page.epoch = now.ring().map(ring -> ring.epoch().number()).orElse(0L);
        page.ringHash = now.ring().map(ring -> ring.hash().toString()).orElse("");
        page.hintsNeeded = now.holdsNeededHints();
        TransferReport report = now.report();
        page.hintsTotal = report.hintsTotal();
        page.settled = report.settled();
        page.unfilled = report.unfilled().size();
        page.unfilledPartitions = report.unfilled();
        page.sealed = report.isSealed();
        page.treePairsDue = (long) now.treePairsDue();
        page.transferBytesLeft = report.bytesLeft();
        page.transferBytesPerSecond = report.rate().bytesPerSecond();
        page.transferReplicasPerSecond = report.rate().replicasPerSecond();
        page.partitionBytes = now.partitionBytes();
        page.disk.state = now.diskState().name().toLowerCase(Locale.ROOT);
        return page;
    }

    StatusDocument whole() throws IOException {
        StatusDocument page = common();
        page.owned = now.owned();
        Map<String, StatusDocument.Hints> hints = new LinkedHashMap<>();
        for (HintedFor kept : now.hints()) {
            hints.put(
                    kept.target().toString(),
                    new StatusDocument.Hints(
                            kept.hints(), kept.bestEffort(), kept.bytes(), kept.oldestMillis() / 1000));
        }
        page.hints = hints;
        page.transfers = transfers(now.report());
        page.members = members();
        page.links = now.links().stream()
                .map(link -> report(link, now.owned()).toMap())
                .toList();
        FileStore disk = Files.getFileStore(data);
        page.disk.path = data.toString();
        page.disk.totalBytes = disk.getTotalSpace();
        page.disk.freeBytes = disk.getUsableSpace();
        page.disk.dataBytes = databaseBytes();
        page.disk.usedBytes = now.disk().usedBytes();
        page.disk.capacityBytes = now.disk().capacityBytes();
        page.disk.usedShare = now.disk().share();
        return page;
    }

    /** Returns the size of the database, without other files on the disk. */
    private long databaseBytes() {
        File[] files = data.resolve("db").toFile().listFiles((folder, name) -> name.matches(".*\\.(sst|blob|log)"));
        return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
    }

    static LinkReport report(LinkSeen link, int ownedPartitions) {
        LinkReport.State state = switch (link.state()) {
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

    private static List<StatusDocument.Transfer> transfers(TransferReport report) {
        return report.transfers().stream()
                .map(copy -> new StatusDocument.Transfer(
                        copy.partition(),
                        copy.from().toString(),
                        copy.to().toString(),
                        copy.records(),
                        copy.bytes(),
                        copy.share()))
                .toList();
    }

    /** The members of the ring, with their generations as gossip reports them. */
    private List<MemberStatus> members() {
        List<MemberStatus> members = now.view().map(RingResource::members).orElse(List.of());
        Map<String, MemberSeen> seen = new HashMap<>();
        now.members().forEach(member -> seen.put(member.record().diskId().toString(), member));
        for (MemberStatus member : members) {
            MemberSeen gossip = seen.get(member.storeId);
            if (gossip != null && gossip.record().isHeard()) {
                member.life = gossip.record().generation().counter();
                member.heardEpoch = gossip.record().ring().epoch();
                gossip.sinceMillis()
                        .ifPresent(millis ->
                                member.since = Instant.ofEpochMilli(millis).toString());
            }
        }
        return members;
    }
}
