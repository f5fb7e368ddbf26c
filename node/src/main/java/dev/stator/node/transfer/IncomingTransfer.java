package dev.stator.node.transfer;

import dev.stator.node.message.Fence;
import dev.stator.node.message.PageRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.TransferProgress;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Timers;
import dev.stator.node.version.KeyState;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies one partition to this node, its joining owner, from the {@link PageServer} of a present owner (PROTOCOL §3).
 * {@link Transfers} starts it on the shard's loop while the move is JOINT, and ends it if the placement changes:
 *
 * <ol>
 *   <li>The leaving owner gives all of its records, page by page. If that owner is removed, N-W+1 of the other owners
 *       give theirs, or all that are left: one of them has each acknowledged write. Each source after the first
 *       is told what is here, and sends only the records that differ.
 *   <li>While one page is merged into the own records, the next one is on its way. Memory holds at most two pages.
 *       A page is merged in runs, each of which is read by one scan and written in one group.
 *   <li>After a failure the copy continues behind the last merged page, and after a crash behind the last noted page.
 *   <li>When all is copied, the {@link KeptHints} of the partition must cost no write a copy. Then all is synced, and
 *       the partition is noted as filled.
 * </ol>
 */
@ForReleasesWithout(Addition.WRITE_RUNS)
final class IncomingTransfer {
    record TransferContext(Ports ports, Calls calls, LocalRecords records, int partitions, int writeQuorum) {}

    private static final int PAGE_TIMEOUT_MILLIS = 9_000;
    private static final long RETRY_MILLIS = 500;
    private static final int PAGES_PER_NOTE = 16;

    private final TransferContext context;
    private final int partition;
    private final Placement placement;
    private final Placement.Move move;
    private final Runnable progressed;
    private final Runnable filled;
    private final Set<DiskId> copied;
    private final KeptHints hints;
    private ClusterView view;

    private @Nullable DiskId source;
    private Optional<Key> merged; // all records of the source up to this key are here
    private Optional<Key> asked; // all up to this key have been asked for
    private boolean isLastAsked;
    private Reply.@Nullable Page next;
    private boolean isMerging;
    private boolean isScanning; // for the digests of the next request
    private boolean knowsDigests = true; // false for a source of an older release
    private int attempt; // merges and scans of earlier attempts are ignored
    private Timers.@Nullable Timer retry;
    private @Nullable RequestId request;
    private int unnotedPages;
    private boolean isFinishing;
    private boolean isEnded;
    private long records;
    private long bytes;

    /**
     * @param note the progress on disk when this process started
     * @param progressed runs after each merged page
     * @param filled runs once all is here and durable
     */
    IncomingTransfer(
            TransferContext context,
            int partition,
            ClusterView view,
            PartitionNote note,
            Runnable progressed,
            Runnable filled) {
        this.context = context;
        this.partition = partition;
        this.view = view;
        this.placement = view.ring().placement(partition);
        this.move = placement.move().orElseThrow();
        this.progressed = progressed;
        this.filled = filled;
        this.copied = new LinkedHashSet<>(note.copied());
        this.source = note.source().orElse(null);
        this.merged = note.after();
        this.asked = note.after();
        this.hints = new KeptHints(
                context.ports().storage(),
                context.ports().timers(),
                this::leavingLacks,
                partition,
                context.partitions());
    }

    private void leavingLacks(Key key, KeyState hint, Consumer<Boolean> then) {
        if (isEnded || isRemoved(move.from())) { // a lost disk has no copy to lose
            then.accept(true);
            return;
        }
        RequestId id = context.calls().open(move.from(), PAGE_TIMEOUT_MILLIS, reply -> {
            boolean lacks = reply.orElse(null) instanceof Reply.State theirs
                    && hint.live().stream()
                            .noneMatch(version -> theirs.state().known().contains(version.dot()));
            then.accept(lacks);
        });
        context.ports().network().send(move.from(), new Request.Ask(id, fence(), key, PAGE_TIMEOUT_MILLIS));
    }

    /** Takes a changed view in which the partition has the same placement. */
    void viewChanged(ClusterView next) {
        view = next;
    }

    TransferProgress progress() {
        return new TransferProgress(partition, move.from(), move.to(), records, bytes, share());
    }

    /** Keys are copied in the order of their positions, which are spread evenly over the partition. */
    private double share() {
        int sources = Math.max(1, sourcesNeeded());
        double begun = merged.map(
                        key -> Span.of(partition, context.partitions()).shareUpTo(key))
                .orElse(0.0);
        return Math.min(1, (copied.size() + begun) / sources);
    }

    /** Can the copy of this partition go on now? Also true if no owner is left, since there is nothing to copy. */
    static boolean isAnySourceReachable(ClusterView view, int partition) {
        Placement placement = view.ring().placement(partition);
        DiskId from = placement.move().orElseThrow().from();
        if (!view.ring().removed().contains(from)) {
            return view.isReachable(from);
        }
        List<DiskId> others = new ArrayList<>(placement.owners());
        others.removeAll(view.ring().removed());
        return others.isEmpty() || others.stream().anyMatch(view::isReachable);
    }

    void start() {
        resume();
    }

    /** Ends the copy, since the partition has another placement. */
    void end() {
        isEnded = true;
        hints.end();
        forgetRequest();
        if (retry != null) {
            retry.cancel();
        }
    }

    private void resume() {
        if (isEnded || isFinishing || retry != null) {
            return;
        }
        if (source == null) {
            if (isAllCopied()) {
                finish();
                return;
            }
            Optional<DiskId> from = nextSource();
            if (from.isEmpty()) {
                later();
                return;
            }
            source = from.get();
            merged = Optional.empty();
            asked = Optional.empty();
            isLastAsked = false;
            knowsDigests = true;
        }
        Reply.Page page = next;
        if (!isMerging && page != null) {
            next = null;
            isMerging = true;
            merge(page, 0, attempt);
        }
        // a merge that fails at once may have given the source up
        if (source != null && retry == null && request == null && !isScanning && !isLastAsked && next == null) {
            ask(source);
        }
    }

    private boolean isRemoved(DiskId diskId) {
        return view.ring().removed().contains(diskId);
    }

    private List<DiskId> otherOwners() {
        List<DiskId> others = new ArrayList<>(placement.owners());
        others.removeIf(diskId -> diskId.equals(move.from()) || isRemoved(diskId));
        return others;
    }

    /** The leaving owner has all that it acknowledged. Without it, any N-W+1 of the others together have all. */
    private boolean isAllCopied() {
        if (copied.contains(move.from())) {
            return true;
        } else if (!isRemoved(move.from())) {
            return false;
        }
        return otherOwners().stream().filter(copied::contains).count() >= sourcesNeeded();
    }

    private int sourcesNeeded() {
        return isRemoved(move.from())
                ? Math.min(otherOwners().size(), view.ring().factor() - context.writeQuorum() + 1)
                : 1;
    }

    private Optional<DiskId> nextSource() {
        List<DiskId> sources = isRemoved(move.from()) ? otherOwners() : List.of(move.from());
        return sources.stream()
                .filter(diskId -> !copied.contains(diskId) && view.isReachable(diskId))
                .findFirst();
    }

    private void ask(DiskId from) {
        if (copied.isEmpty() || !knowsDigests) {
            ask(from, List.of());
            return;
        }
        int mine = attempt;
        isScanning = true;
        Span span = Span.of(partition, context.partitions());
        Storage.PageLimit limit = new Storage.PageLimit(PageRequest.HELD_MAX, PageServer.PAGE_BYTES_MAX);
        context.ports().storage().scanRecords(span, PageServer.METADATA, asked.orElse(null), limit, scan -> {
            if (!isEnded && mine == attempt) {
                isScanning = false;
                ask(from, scan instanceof Storage.Scan.Page page ? digests(page) : List.of());
            }
        });
    }

    private static List<Long> digests(Storage.Scan.Page page) {
        List<Long> digests = new ArrayList<>(page.entries().size());
        for (Storage.Entry entry : page.entries()) {
            if (entry.record() instanceof Storage.Lookup.Found found) {
                digests.add(PageRequest.digest(entry.key(), found.record().state()));
            }
        }
        return digests;
    }

    private void ask(DiskId from, List<Long> held) {
        RequestId id = context.calls().open(from, PAGE_TIMEOUT_MILLIS, reply -> {
            request = null;
            if (reply.orElse(null) instanceof Reply.Page page) {
                next = page;
                isLastAsked = page.isLast();
                asked = lastOf(page).or(() -> asked);
                resume();
            } else if (reply.orElse(null) instanceof Reply.Refused refused
                    && refused.reason() == Reply.Reason.UNKNOWN_REQUEST) {
                knowsDigests = false;
                resume();
            } else {
                failed();
            }
        });
        request = id;
        context.ports().network().send(from, new PageRequest(id, fence(), partition, asked, held));
    }

    private void forgetRequest() {
        if (request != null) {
            context.calls().forget(request);
            request = null;
        }
    }

    private Fence fence() {
        return view.fence(placement);
    }

    private static Optional<Key> lastOf(Reply.Page page) {
        return page.records().isEmpty()
                ? Optional.empty()
                : Optional.of(page.records().getLast().key());
    }

    /** Merges the run of a page that begins at {@code from}, and then the next one. */
    private void merge(Reply.Page page, int from, int mine) {
        if (isEnded || mine != attempt) {
            return;
        } else if (from == page.records().size()) {
            endPage(page);
            return;
        }
        int to = endOfRun(page.records(), from);
        List<Reply.KeyRecord> run = page.records().subList(from, to);
        Clock.Ticks began = context.ports().clock().monotonic();
        context.records().merge(fence(), run, isMerged -> {
            if (isMerged) {
                long took = context.ports().clock().monotonic().nanosSince(began);
                context.ports()
                        .pace()
                        .nextOfMove(run.size(), Reply.KeyRecord.valueBytes(run), took, () -> merge(page, to, mine));
            } else if (mine == attempt) {
                failed();
            }
        });
    }

    /** This node limits its own steps, since a source without clients sends large pages and does not pause. */
    private int endOfRun(List<Reply.KeyRecord> page, int from) {
        Storage.PageLimit limit = context.ports().pace().movePage(Request.WriteRun.RECORDS_MAX);
        int to = from;
        long runBytes = 0;
        while (to < page.size() && to - from < limit.entriesMax() && runBytes < limit.bytesMax()) {
            runBytes += page.get(to++).state().valueBytes();
        }
        return to;
    }

    private void endPage(Reply.Page page) {
        isMerging = false;
        merged = lastOf(page).or(() -> merged);
        records += page.records().size();
        bytes += page.valueBytes();
        unnotedPages++;
        if (page.isLast() && source != null) {
            copied.add(source);
            source = null;
        }
        if (source == null || unnotedPages >= PAGES_PER_NOTE) {
            unnotedPages = 0;
            context.ports().storage().write(List.of(note().change(partition)), Storage.Progress.UNWATCHED);
        }
        progressed.run();
        context.ports().timers().after(0, this::resume);
    }

    private PartitionNote note() {
        return new PartitionNote(
                PartitionNote.Stage.JOINING,
                placement.version(),
                0,
                List.copyOf(copied),
                Optional.ofNullable(source),
                source == null ? Optional.empty() : merged);
    }

    /**
     * Retries a little later, behind the last merged page. If another source is as good, it may replace an unreachable
     * one.
     */
    private void failed() {
        attempt++;
        forgetRequest();
        isMerging = false;
        isScanning = false;
        next = null;
        asked = merged;
        isLastAsked = false;
        if (source != null && (isRemoved(source) || isRemoved(move.from()) && !view.isReachable(source))) {
            source = null;
        }
        later();
    }

    private void later() {
        if (!isEnded && retry == null) {
            retry = context.ports().timers().after(RETRY_MILLIS, () -> {
                retry = null;
                resume();
            });
        }
    }

    private void finish() {
        isFinishing = true;
        hints.whenDelivered(() -> {
            context.ports()
                    .storage()
                    .write(
                            List.of(PartitionNote.filled(placement.version()).change(partition)),
                            Storage.Progress.UNWATCHED);
            context.ports().storage().sync(Storage.Progress.whenDurable(() -> {
                if (!isEnded) {
                    filled.run();
                }
            }));
        });
    }
}
