package dev.stator.node.listing;

import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.port.Storage;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Mark;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One owner's answer to a {@link KeysRequest}, under construction. Tombstones are part of it, since other owners may
 * still have a value. It is complete at the first of these limits: the end of the partitions, the requested number of
 * records, {@value #BYTES_MAX} bytes, {@value #SCANNED_MAX} scanned records, or an unreadable record. Pure.
 */
final class KeysAnswer {
    static final int SCANNED_MAX = 1 << 16;
    static final int BYTES_MAX = 1 << 20;

    /** Roughly what a record takes beside its key and values. */
    private static final int RECORD_BYTES = 128;

    /** Roughly what a remembered write takes. */
    private static final long WRITE_BYTES = 24;

    private final KeysRequest request;
    private final List<Reply.KeyRecord> records = new ArrayList<>();
    private @Nullable Key reached;
    private long bytes;
    private int scanned;
    private boolean isAtEnd;

    KeysAnswer(KeysRequest request) {
        this.request = request;
        this.reached = request.after().orElse(null);
    }

    /** The last scanned key, behind which the next scan begins. */
    @Nullable
    Key reached() {
        return reached;
    }

    /** Does the answer say anything? Not if the first record cannot be read. */
    boolean isAny() {
        return scanned > 0 || isAtEnd;
    }

    /** How many more records complete the answer: those that it takes, and one that shows whether more follow. */
    int recordsMissing() {
        return request.recordsMax() - records.size() + 1;
    }

    /** Adds the next records. */
    boolean isCompleteWith(Storage.Scan.Page page) {
        for (Storage.Entry entry : page.entries()) {
            boolean isWanted = request.prefix().isEmpty()
                    || entry.key().startsWith(request.prefix().get());
            if (isWanted && !isWithOwners(entry) && !isAdded(entry)) {
                return true;
            }
            reached = entry.key();
            scanned++;
        }
        isAtEnd = page.isLast();
        return isAtEnd || scanned >= SCANNED_MAX;
    }

    /** W owners hold what a BEST_EFFORT hint says. */
    private static boolean isWithOwners(Storage.Entry entry) {
        return entry.record() instanceof Storage.Lookup.Found found
                && found.record().mark() instanceof Mark.Hint hint
                && !hint.isCounted();
    }

    /** False if the answer ends before this record. */
    private boolean isAdded(Storage.Entry entry) {
        if (!(entry.record() instanceof Storage.Lookup.Found found)) {
            return false;
        }
        KeyState state = found.record().state();
        boolean withValues = request.withValues() && state.seemsChangedSince(request.valuesSince());
        if (withValues && !state.isIntact()) {
            return false;
        }
        KeyState shown = withValues ? state : state.withoutBytes();
        long more = RECORD_BYTES
                + entry.key().bytes().length
                + shown.valueBytes()
                + WRITE_BYTES * state.recent().size();
        if (records.size() == request.recordsMax() || !records.isEmpty() && bytes + more > BYTES_MAX) {
            return false;
        }
        bytes += more;
        records.add(new Reply.KeyRecord(entry.key(), shown));
        return true;
    }

    Reply.Keys reply() {
        return new Reply.Keys(request.id(), records, isAtEnd ? Optional.empty() : Optional.ofNullable(reached));
    }
}
