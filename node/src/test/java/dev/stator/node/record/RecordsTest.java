package dev.stator.node.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.Change;
import dev.stator.node.port.NoTelemetry;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.Mark;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecordsTest {
    private static final Key KEY = Key.of("k");
    private static final StoredRecord FIRST = record(StoredRecord.ABSENT, "first", 10);
    private static final StoredRecord SECOND = record(FIRST, "second", 10);

    private final ManualStorage storage = new ManualStorage();
    private final Records records =
            new Records(storage, Table.RECORDS, new NoTelemetry(), 1 << 20, RecordCompanion.NONE);
    private final List<Object> seen = new ArrayList<>();

    @Test
    void readersSeeAppliedRecordsOnlyAndTakersPendingOnes() {
        takeAndWrite(FIRST);

        records.take(KEY, reader("taker"));
        records.read(KEY, reader("reader"));
        storage.answerReads();
        assertThat(seen).containsExactly("taker", FIRST, "reader", StoredRecord.ABSENT);

        seen.clear();
        storage.applyAll();
        records.read(KEY, reader("reader"));
        assertThat(seen).containsExactly("applied", "reader", FIRST);
    }

    @Test
    void twoTakersNeverStartFromTheSameState() {
        records.take(KEY, writer(FIRST));
        records.take(KEY, writer(SECOND));
        assertThat(seen).isEmpty();

        storage.answerReads();

        assertThat(seen).containsExactly(StoredRecord.ABSENT, FIRST);
    }

    @Test
    void readThatBeganBeforeAWriteDoesNotHideIt() {
        records.read(KEY, reader("old"));
        takeAndWrite(FIRST);
        storage.applyAll();
        storage.answerReads();
        seen.clear();

        records.take(KEY, reader("taker"));

        assertThat(seen).containsExactly("taker", FIRST);
    }

    @Test
    void readErrorIsNeverAbsent() {
        storage.fails = true;
        records.take(KEY, reader("taker"));
        records.read(KEY, reader("reader"));
        storage.settle();

        assertThat(seen).containsExactly("failed: told to", "failed: told to");
    }

    @Test
    void failedBatchEndsAllTaking() {
        takeAndWrite(FIRST);
        storage.failAll();

        records.take(KEY, reader("taker"));

        assertThat(seen).containsExactly("write failed", "failed: disk gone");
    }

    @Test
    void takerGetsTheMetadataWithItsMarkAndReadsNoValue() {
        StoredRecord marked = FIRST.withMark(Mark.OldTombstones.NOT_AGREED);
        storage.disk.apply(List.of(new Change.Put(Table.RECORDS, KEY, marked)));

        records.take(KEY, reader("taker"));
        storage.answerReads();

        assertThat(seen).containsExactly("taker", marked);
        assertThat(((StoredRecord) seen.get(1)).state().isWhole()).isFalse();
        assertThat(storage.reads).isZero();
    }

    @Test
    void takersWaitBehindOneThatNeedsTheBytes() {
        storage.disk.apply(List.of(new Change.Put(Table.RECORDS, KEY, FIRST)));
        records.take(KEY, reader("first"));
        records.takeWhole(KEY, writer(SECOND));
        records.take(KEY, reader("third"));

        storage.answerReads();
        assertThat(seen).containsExactly("first", FIRST);
        storage.answerReads();

        assertThat(seen).containsExactly("first", FIRST, FIRST, "third", SECOND);
        assertThat(((StoredRecord) seen.get(2)).state().isWhole()).isTrue();
    }

    @Test
    void companionSeesReplacedRecordsAndJoinsTheirBatch() {
        Change.PutNote note = new Change.PutNote("count", new byte[0]);
        Records counted =
                new Records(storage, Table.RECORDS, new NoTelemetry(), 1 << 20, (key, before, after, batch) -> {
                    seen.add(before);
                    seen.add(after);
                    batch.add(note);
                });

        takeAndWrite(counted, KEY, FIRST);
        takeAndWrite(counted, KEY, SECOND);

        assertThat(seen).containsExactly(StoredRecord.ABSENT, FIRST, FIRST, SECOND);
        assertThat(storage.writes).allSatisfy(write -> assertThat(write.batch()).contains(note));
    }

    @Test
    void droppedRecordIsAbsentForTakersAtOnceAndForReadersOnceApplied() {
        takeAndWrite(FIRST);
        storage.applyAll();
        seen.clear();

        records.take(KEY, new RecordReader() {
            @Override
            public void found(StoredRecord record) {
                records.drop(KEY, new Noted());
            }

            @Override
            public void failed(String reason) {}
        });
        records.take(KEY, reader("taker"));
        records.read(KEY, reader("reader"));
        storage.applyAll();
        records.read(KEY, reader("reader"));

        assertThat(seen)
                .containsExactly(
                        "taker", StoredRecord.ABSENT, "reader", FIRST, "applied", "reader", StoredRecord.ABSENT);
        assertThat(storage.disk.all(Table.RECORDS)).isEmpty();
    }

    /** Law: a taker gets the record written last, or nothing if its partition was dropped since. */
    @Test
    void takersGetTheLastRecordThoughPartitionsAreDropped() {
        long seed = Long.getLong("records.seed", 1);
        Random random = new Random(seed);
        for (int run = 0; run < 300; run++) {
            ManualStorage disk = new ManualStorage();
            MerkleLeaves leaves = new MerkleLeaves(disk, 2, 1, 1 + random.nextInt(2));
            Records some = new Records(disk, Table.RECORDS, new NoTelemetry(), random.nextInt(20_000), leaves);
            Map<Key, StoredRecord> last = new HashMap<>();
            for (int step = 0; step < 100; step++) {
                int dice = random.nextInt(20);
                if (dice == 0) {
                    int partition = random.nextInt(2);
                    some.dropPartition(partition, 2, List.of(), Storage.Progress.UNWATCHED);
                    last.keySet().removeIf(key -> key.partition(2) == partition);
                } else if (dice < 10) {
                    takeAndCompare(some, last, Key.of("k" + random.nextInt(4)), step, "-Drecords.seed=" + seed);
                } else if (dice < 15 && !disk.pendingReads.isEmpty()) {
                    disk.pendingReads
                            .remove(random.nextInt(disk.pendingReads.size()))
                            .run();
                } else if (!disk.writes.isEmpty()) {
                    disk.applyFirst();
                }
            }
        }
    }

    private static void takeAndCompare(Records records, Map<Key, StoredRecord> last, Key key, int step, String replay) {
        records.take(key, new RecordReader() {
            @Override
            public void found(StoredRecord record) {
                StoredRecord expected = last.getOrDefault(key, StoredRecord.ABSENT);
                assertThat(record.state().withoutBytes())
                        .as(replay)
                        .isEqualTo(expected.state().withoutBytes());
                StoredRecord next = record(expected, "step" + step, 10);
                last.put(key, next);
                records.write(key, next, Storage.Progress.UNWATCHED);
            }

            @Override
            public void failed(String reason) {
                throw new AssertionError(reason);
            }
        });
    }

    @Test
    void takersWaitUntilTheLeavesOfTheirPartitionAreKnown() {
        Records withLeaves = withLeaves();
        withLeaves.take(KEY, writer(withLeaves, FIRST));
        withLeaves.take(KEY, reader("taker"));
        assertThat(storage.reads).isZero();

        storage.answerReads();
        storage.answerReads();
        storage.applyAll();

        assertThat(seen).containsExactly(StoredRecord.ABSENT, "taker", FIRST, "applied");
        assertThat(storage.disk.leaves(0).values()).containsExactly(LeafSum.of(KEY, FIRST.state()));
    }

    @Test
    void takersFailWhileTheLeavesOfTheirPartitionCannotBeRead() {
        Records withLeaves = withLeaves();
        storage.fails = true;
        withLeaves.take(KEY, reader("first"));
        storage.answerReads();

        storage.fails = false;
        withLeaves.take(KEY, reader("second"));
        storage.answerReads();
        storage.answerReads();

        assertThat(seen).containsExactly("failed: the leaves of partition 0: told to", "second", StoredRecord.ABSENT);
    }

    private Records withLeaves() {
        return new Records(storage, Table.RECORDS, new NoTelemetry(), 1 << 20, new MerkleLeaves(storage, 1, 1));
    }

    @Test
    void takerOfARunStartsFromAWriteThatWasPendingWhenTheScanBegan() {
        takeAndWrite(FIRST);
        records.takeRun(KEY, KEY, new Storage.PageLimit(8, 1 << 20), () -> records.take(KEY, reader("taker")));

        storage.answerReads();

        assertThat(seen).containsExactly("taker", FIRST);
    }

    @Test
    void takerOfARunSeesNoRecordOfAPartitionThatWasDroppedDuringTheScan() {
        takeAndWrite(FIRST);
        storage.applyAll();
        seen.clear();
        records.takeRun(KEY, KEY, new Storage.PageLimit(8, 1 << 20), () -> records.take(KEY, reader("taker")));
        records.dropPartition(0, 1, List.of(), Storage.Progress.UNWATCHED);

        storage.answerReads();

        assertThat(seen).containsExactly("taker", StoredRecord.ABSENT);
    }

    @Test
    void spanIsNotEmptyWhileAWriteIsPending() {
        records.isEmpty(Span.ALL, seen::add);
        storage.answerReads();
        records.isEmpty(Span.ALL, seen::add);
        takeAndWrite(FIRST);
        records.isEmpty(Span.ALL, seen::add);

        storage.answerReads();

        assertThat(seen).containsExactly(true, false, false);
    }

    private void takeAndWrite(StoredRecord next) {
        takeAndWrite(records, KEY, next);
    }

    private void takeAndWrite(Records of, Key key, StoredRecord next) {
        storage.isInMemory = true;
        of.take(key, new RecordReader() {
            @Override
            public void found(StoredRecord record) {
                of.write(key, next, new Noted());
            }

            @Override
            public void failed(String reason) {
                seen.add("failed: " + reason);
            }
        });
        storage.isInMemory = false;
    }

    private RecordReader reader(String name) {
        return new RecordReader() {
            @Override
            public void found(StoredRecord record) {
                seen.add(name);
                seen.add(record);
            }

            @Override
            public void failed(String reason) {
                seen.add("failed: " + reason);
            }
        };
    }

    private RecordReader writer(StoredRecord next) {
        return writer(records, next);
    }

    private RecordReader writer(Records of, StoredRecord next) {
        return new RecordReader() {
            @Override
            public void found(StoredRecord record) {
                seen.add(record);
                of.write(KEY, next, new Noted());
            }

            @Override
            public void failed(String reason) {
                seen.add("failed: " + reason);
            }
        };
    }

    private static StoredRecord record(StoredRecord before, String value, int size) {
        byte[] bytes = new byte[size];
        long hash = WriteIdentity.hash(bytes);
        Actor actor = new Actor(1, 1);
        WriteIdentity write = Spelled.identity(value, Sibling.Kind.VALUE, hash, "t");
        KeyState.Put put =
                before.state().put(CausalContext.of(before.state()), Spelled.value(write, 1, "t", hash, bytes), actor);
        return new StoredRecord(put.state(), actor);
    }

    private final class Noted implements Storage.Progress {
        @Override
        public void applied() {
            seen.add("applied");
        }

        @Override
        public void durable() {}

        @Override
        public void failed(String reason) {
            seen.add("write failed");
        }
    }
}
