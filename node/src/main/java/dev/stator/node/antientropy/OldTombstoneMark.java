package dev.stator.node.antientropy;

import dev.stator.node.port.Storage;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.function.Predicate;

/**
 * Takes old tombstones out of the Merkle tree (PROTOCOL rule 14). An owner does so wherever it meets them, since equal
 * owners differ until all have, and their passes are not in step. The mark proves nothing for a purge. Owners in linked
 * stores mark together instead (rule 28).
 */
final class OldTombstoneMark {
    private OldTombstoneMark() {}

    static boolean isMissing(AntiEntropyContext context, Key key, StoredRecord record) {
        return context.linked().linkSet() == 0
                && !(record.mark() instanceof Mark.OldTombstones)
                && context.ages().isOld(key, record.state());
    }

    /** Marks the key's newest record if it lacks the mark. The write waits for the next write or sync of the shard. */
    static void add(AntiEntropyContext context, Key key, Runnable ended) {
        flip(context, key, record -> isMissing(context, key, record), ended);
    }

    /** Adds or removes the mark of the key's newest record, if {@code isWrong} says so of that record. */
    static void flip(AntiEntropyContext context, Key key, Predicate<StoredRecord> isWrong, Runnable ended) {
        RecordReader taker = RecordReader.of(
                record -> {
                    if (isWrong.test(record)) {
                        Mark mark = record.mark() instanceof Mark.OldTombstones
                                ? Mark.None.MARK
                                : Mark.OldTombstones.NOT_AGREED;
                        context.records().write(key, record.withMark(mark), false, Storage.Progress.UNWATCHED);
                    }
                    ended.run();
                },
                ended);
        context.records().takeWhole(key, taker);
    }
}
