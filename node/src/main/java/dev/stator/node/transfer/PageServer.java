package dev.stator.node.transfer;

import dev.stator.node.message.PageRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.port.BackgroundPace;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The sending end of a move: it answers each request of a joining owner's {@link IncomingTransfer} with the next
 * records of the partition (PROTOCOL §3). {@link Transfers} calls it on the shard's loop:
 *
 * <ol>
 *   <li>This node must have settled a ring with the joint placement. Before that it may take writes that the joining
 *       owner never gets. The placement is compared again when the page has been read.
 *   <li>Records are whole, and old tombstones are included.
 *   <li>Records whose digests the request names are left out, and only their metadata is read. The last record of a
 *       page is always sent, since the next page begins behind it.
 *   <li>An unreadable record ends the page before it. If it would begin the page, it is repaired first. It is never
 *       left out.
 * </ol>
 */
final class PageServer {
    static final Storage.Wanted METADATA = new Storage.Wanted(Optional.empty(), false);
    static final int PAGE_BYTES_MAX = 1 << 20;

    /** If more than one in so many records differ, a scan reads them faster than one read after the other. */
    private static final int DIFFERING_ONE_IN = 4;

    private final Clock clock;
    private final Storage storage;
    private final LocalRecords records;
    private final BackgroundPace pace;
    private @Nullable ClusterView view;
    private @Nullable RingState settled;

    PageServer(Ports ports, LocalRecords records) {
        this.clock = ports.clock();
        this.storage = ports.storage();
        this.records = records;
        this.pace = ports.pace();
    }

    void viewChanged(ClusterView next) {
        view = next;
    }

    void settled(RingState ring) {
        settled = ring;
    }

    void serve(PageRequest request, Consumer<Reply> answer) {
        Reply.Reason reason = reasonAgainst(request);
        if (reason != null) {
            refuse(request, reason, answer);
            return;
        }
        int partitions = view == null ? 0 : view.ring().partitions();
        Span span = Span.of(request.partition(), partitions);
        Key after = request.after().orElse(null);
        Clock.Ticks began = clock.monotonic();
        Consumer<Storage.Scan> then = scan -> read(request, scan, began, answer);
        Runnable scanAll = () -> storage.scan(Table.RECORDS, span, after, pace.movePage(Reply.Page.RECORDS_MAX), then);
        if (request.held().isEmpty()) {
            scanAll.run();
            return;
        }
        Storage.PageLimit limit = new Storage.PageLimit(request.held().size(), PAGE_BYTES_MAX);
        storage.scanRecords(span, METADATA, after, limit, scan -> {
            if (scan instanceof Storage.Scan.Page page) {
                Deque<Key> keys = keysToSend(page, new HashSet<>(request.held()));
                if (keys.size() <= 1 + page.entries().size() / DIFFERING_ONE_IN) {
                    readEach(keys, new ArrayList<>(), page.isLast(), then);
                    return;
                }
            }
            scanAll.run();
        });
    }

    private static Deque<Key> keysToSend(Storage.Scan.Page metadata, Set<Long> held) {
        Deque<Key> keys = new ArrayDeque<>();
        Optional<Key> resumeAfter = metadata.resumeAfter();
        for (Storage.Entry entry : metadata.entries()) {
            boolean isHeld = entry.record() instanceof Storage.Lookup.Found found
                    && held.contains(
                            PageRequest.digest(entry.key(), found.record().state()));
            if (!isHeld || resumeAfter.equals(Optional.of(entry.key()))) {
                keys.add(entry.key());
            }
        }
        return keys;
    }

    /** Reads one record after the other, until the page is full. */
    private void readEach(Deque<Key> keys, List<Storage.Entry> read, boolean isLast, Consumer<Storage.Scan> then) {
        Storage.Scan.Page page = new Storage.Scan.Page(read, isLast && keys.isEmpty());
        if (keys.isEmpty() || page.valueBytes() >= PAGE_BYTES_MAX) {
            then.accept(page);
            return;
        }
        Key key = keys.remove();
        storage.read(Table.RECORDS, key, record -> {
            read.add(new Storage.Entry(key, record));
            readEach(keys, read, isLast, then);
        });
    }

    private Reply.@Nullable Reason reasonAgainst(PageRequest request) {
        ClusterView now = view;
        if (now == null) {
            return Reply.Reason.NOT_READY;
        }
        Reply.Reason older = now.reasonAgainst(request);
        if (older != null) {
            return older;
        }
        Placement placement = now.ring().placement(request.partition());
        if (placement.phase() != Placement.Phase.JOINT || !placement.owners().contains(now.self())) {
            return Reply.Reason.NOT_OWNER;
        }
        boolean isSettled =
                settled != null && settled.placement(request.partition()).version() == placement.version();
        return isSettled ? null : Reply.Reason.NOT_READY;
    }

    private void refuse(PageRequest request, Reply.Reason reason, Consumer<Reply> answer) {
        long epoch = view == null ? 0 : view.ring().epoch().number();
        answer.accept(new Reply.Refused(request.id(), reason, epoch));
    }

    private void read(PageRequest request, Storage.Scan scan, Clock.Ticks began, Consumer<Reply> answer) {
        Reply.Reason reason = reasonAgainst(request);
        if (reason != null) {
            refuse(request, reason, answer);
        } else if (scan instanceof Storage.Scan.Page page) {
            List<Reply.KeyRecord> readable = readable(page.entries());
            boolean isWhole = readable.size() == page.entries().size();
            if (readable.isEmpty() && !isWhole) {
                refuse(request, Reply.Reason.READ_ERROR, answer);
            } else {
                Reply.Page whole = new Reply.Page(request.id(), readable, isWhole && page.isLast());
                long took = clock.monotonic().nanosSince(began);
                pace.nextOfMove(readable.size(), whole.valueBytes(), took, () -> answer.accept(whole));
            }
        } else {
            refuse(request, Reply.Reason.READ_ERROR, answer);
        }
    }

    /**
     * The records before the first unreadable one that fit into a frame. A large record may have to wait for the next
     * page.
     */
    private List<Reply.KeyRecord> readable(List<Storage.Entry> entries) {
        List<Reply.KeyRecord> readable = new ArrayList<>(entries.size());
        long bytes = 0;
        for (Storage.Entry entry : entries) {
            if (!(entry.record() instanceof Storage.Lookup.Found found)) {
                if (entry.isDamaged()) {
                    records.repair(entry.key());
                }
                return readable;
            }
            if (!found.record().state().isIntact()) {
                records.repair(entry.key());
                return readable;
            }
            bytes += found.record().state().valueBytes();
            if (bytes > PAGE_BYTES_MAX && !readable.isEmpty()) {
                return readable;
            }
            readable.add(new Reply.KeyRecord(entry.key(), found.record().state()));
        }
        return readable;
    }
}
