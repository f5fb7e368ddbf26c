package dev.stator.node.antientropy;

import dev.stator.node.message.MerkleRequest.CompareTombstones;
import dev.stator.node.message.MerkleRequest.KeySum;
import dev.stator.node.message.PurgeStep;
import dev.stator.node.message.Reply;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks another owner's old tombstones against this node's records (PROTOCOL rule 14):
 *
 * <ol>
 *   <li>Keys that lie close together are checked by a scan of their metadata, and the others are read a few at a time.
 *   <li>An unreadable record counts as an objection. So does a key that a slow disk has not given within {@value
 *       #READ_MILLIS} ms, since a late answer would be of no use for any key.
 *   <li>Without links, the same old tombstones leave the Merkle tree here too, as they have at the asking owner.
 *   <li>The answer names the sweep number after all checks, and waits until the records are synced: the other owner
 *       drops its record for it, and a power cut must not bring older data back here.
 * </ol>
 */
final class TombstoneAnswer {
    private static final long READ_MILLIS = AntiEntropyContext.WAIT_MILLIS / 2;

    /** A scan reads about this many records in the time of one seek. */
    private static final int RECORDS_PER_SEEK = 32;

    private static final int PAGE_ENTRIES_MAX = 512;

    private final AntiEntropyContext context;
    private final CompareTombstones question;
    private final Consumer<Reply> answer;
    private final Clock.Ticks begun;
    private final Map<Key, KeySum> unchecked = new LinkedHashMap<>();
    private final List<Key> objections = new ArrayList<>();

    TombstoneAnswer(AntiEntropyContext context, CompareTombstones question, Consumer<Reply> answer) {
        this.context = context;
        this.question = question;
        this.answer = answer;
        this.begun = context.ports().clock().monotonic();
        question.keys().forEach(key -> unchecked.put(key.key(), key));
    }

    void resume() {
        if (hasOtherLinks()) {
            refuse();
        } else if (question.step() == PurgeStep.NOTE || unchecked.size() < RECORDS_PER_SEEK) {
            readUnchecked();
        } else {
            Key first = unchecked.keySet().stream().min(Storage.SCAN_ORDER).orElseThrow();
            Key last = unchecked.keySet().stream().max(Storage.SCAN_ORDER).orElseThrow();
            scan(new Span(first.position(), last.position()), null);
        }
    }

    /** A node that the other owner does not ask may have a value. */
    private boolean hasOtherLinks() {
        return question.linkSet() != context.linked().linkSet();
    }

    private void refuse() {
        answer.accept(new Reply.Refused(question.id(), Reply.Reason.NOT_READY, 0));
    }

    /** The scan only spares reads: a key that it does not show, or that needs a mark, is read by itself afterwards. */
    private void scan(Span span, @Nullable Key after) {
        Storage.PageLimit limit = context.ports().pace().page(PAGE_ENTRIES_MAX);
        context.storage().scanRecords(span, Storage.Wanted.METADATA, after, limit, scan -> {
            if (scan instanceof Storage.Scan.Page page) {
                List<Storage.Entry> entries = page.entries();
                long asked = entries.stream().filter(this::check).count();
                if (!page.isLast() && asked * RECORDS_PER_SEEK >= entries.size() && !hasTaken(READ_MILLIS / 2)) {
                    scan(span, page.resumeAfter().orElseThrow());
                    return;
                }
            }
            readUnchecked();
        });
    }

    /** Returns whether the question names the entry's key. */
    private boolean check(Storage.Entry entry) {
        KeySum key = unchecked.get(entry.key());
        if (key != null
                && entry.record() instanceof Storage.Lookup.Found found
                && agrees(key, found.record().state())
                && !OldTombstoneMark.isMissing(context, entry.key(), found.record())) {
            unchecked.remove(entry.key());
        }
        return key != null;
    }

    private boolean hasTaken(long millis) {
        return context.ports().clock().monotonic().isAfter(begun.plusMillis(millis));
    }

    private void readUnchecked() {
        BoundedJobs.readEach(List.copyOf(unchecked.values()), this::read, this::end);
    }

    private void read(KeySum key, Runnable ended) {
        Runnable object = () -> {
            objections.add(key.key());
            ended.run();
        };
        RecordReader reader = RecordReader.of(
                record -> {
                    if (!agrees(key, record.state())) {
                        object.run();
                    } else if (question.step() == PurgeStep.NOTE) {
                        note(key.key(), record);
                        ended.run();
                    } else if (OldTombstoneMark.isMissing(context, key.key(), record)) {
                        OldTombstoneMark.add(context, key.key(), ended);
                    } else {
                        ended.run();
                    }
                },
                object);
        if (hasTaken(READ_MILLIS)) {
            object.run();
        } else if (question.step() == PurgeStep.NOTE) {
            context.records().takeWhole(key.key(), reader);
        } else {
            context.records().readMetadata(key.key(), reader);
        }
    }

    private void note(Key key, StoredRecord record) {
        Mark mark = new Mark.OldTombstones(
                question.fence().placementVersion(), context.sweep().orElseThrow());
        if (!hasOtherLinks() && !mark.equals(record.mark())) {
            context.records().write(key, record.withMark(mark), false, Storage.Progress.UNWATCHED);
        }
    }

    private boolean agrees(KeySum key, KeyState own) {
        boolean isSame = !own.isAbsent() && LeafSum.of(key.key(), own).equals(key.sum());
        if (question.step() != PurgeStep.COMPARE) {
            return isSame;
        }
        return own.isAbsent() || isSame && context.ages().isOld(key.key(), own);
    }

    private void end() {
        context.records().sync(Storage.Progress.whenDurable(() -> {
            if (hasOtherLinks()) {
                refuse();
            } else {
                answer.accept(
                        new Reply.Objections(question.id(), context.sweep().orElseThrow(), objections));
            }
        }));
    }
}
