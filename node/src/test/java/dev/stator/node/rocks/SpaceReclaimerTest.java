package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.stator.node.port.Change;
import dev.stator.node.port.NoTelemetry;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage.Lookup;
import dev.stator.node.port.Table;
import dev.stator.node.record.RecordCompanion;
import dev.stator.node.record.RecordReader;
import dev.stator.node.record.Records;
import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** FAILURES 11: a disk gets the space of deleted records back while the node runs. */
class SpaceReclaimerTest extends OpenEngine {
    private static final int MIB = 1 << 20;
    private static final int KEYS = 200;
    private static final int VALUE_BYTES = 32 << 10;
    private static final double FILLING = 0.86;
    private static final double FULL = 0.95;

    @BeforeEach
    void fill() throws IOException {
        SplittableRandom random = new SplittableRandom(11);
        for (Table table : Table.values()) {
            List<Change> puts = new ArrayList<>();
            for (int i = 0; i < KEYS; i++) {
                byte[] value = new byte[VALUE_BYTES];
                random.nextBytes(value);
                puts.add(new Change.Put(table, Key.of("key" + i), TestRecords.record(value)));
            }
            write(puts);
        }
        reopen(); // writes the log's records to tables
    }

    @Override
    RocksOptions options() {
        return new RocksOptions(MIB, MIB, MIB, 3, 2, 1, 100, MIB, Duration.ZERO, 1);
    }

    /** Stops the background turns. On a slow machine, one would compact or save the counts amid a test's deletes. */
    @Override
    void opened() {
        assertThatCode(engine.space()::close).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.01, FILLING, FULL})
    void deletedValuesAndHintsMakeRoomAtAnyFill(double usedShare) {
        deleteAll();
        assertThat(bytesOnDisk()).as("before").isGreaterThan(KEYS * VALUE_BYTES);

        engine.disk(TestRecords.disk(usedShare));
        reclaim();

        assertThat(bytesOnDisk()).as("after").isLessThan(MIB);
        assertThat(shard.read("key7")).isEqualTo(new Lookup.Found(TestRecords.record("")));
    }

    @Test
    void deletesAreRememberedOverARestart() throws IOException {
        deleteAll();
        reopen();

        engine.disk(TestRecords.disk(FILLING));

        assertThat(reclaim()).isPositive();
        assertThat(bytesOnDisk()).isLessThan(MIB);
        reopen();
        engine.disk(TestRecords.disk(FILLING));
        assertThat(reclaim()).as("compactions after another restart").isZero();
    }

    @Test
    void smallDeletedShareIsCompactedOnlyByANodeThatRefusesWork() {
        Key key = IntStream.range(0, KEYS)
                .mapToObj(i -> Key.of("key" + i))
                .filter(one -> engine.recordBytes(Span.of(one.partition(256), 256)) > 0) // it counts whole blocks
                .findFirst()
                .orElseThrow();
        long stored = engine.recordBytes(Span.of(key.partition(256), 256));
        engine.space().deleted(Table.RECORDS, key, stored / 10);

        engine.disk(TestRecords.disk(FILLING));
        assertThat(reclaim()).isZero();

        engine.disk(TestRecords.disk(FULL));
        assertThat(reclaim()).isOne();
    }

    @Test
    void droppedPartitionIsCompactedOnceThoughTheNodeRestarts() throws IOException {
        write(List.of(new Change.DropPartition(1, 2)));
        reopen();

        assertThat(reclaim()).isOne();

        reopen();
        assertThat(reclaim()).isZero();
    }

    @Test
    void droppedPartitionsMakeRoomOnAnyDisk() {
        List<Change> drops = new ArrayList<>();
        for (int partition = 0; partition < 64; partition += 2) {
            drops.add(new Change.DropPartition(partition, 64));
        }
        long before = bytesOnDisk();
        write(drops);

        reclaim();

        assertThat(before - bytesOnDisk()).isGreaterThan(KEYS / 4 * VALUE_BYTES);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void smallValuesInTablesMakeRoomInAFewCompactionsWhenTheyAreDeletedOrShrink(int bytesLeft) throws IOException {
        long others = bytesOnDisk();
        List<Key> keys = writeSmallValues();
        long filled = bytesOnDisk() - others;

        replace(Table.RECORDS, keys.subList(0, keys.size() * 9 / 10), TestRecords.record("x".repeat(bytesLeft)));

        assertThat(reclaim()).isLessThan(3);
        assertThat(bytesOnDisk() - others).isLessThan(filled * 3 / 10);
    }

    /** Tables are rewritten for what they still hold, which costs more than it gives on a disk with room. */
    @Test
    void aQuarterOfDeletedValuesStaysWhileThereIsRoom() {
        List<Key> keys =
                IntStream.range(0, KEYS / 4).mapToObj(i -> Key.of("key" + i)).toList();
        replace(Table.RECORDS, keys, StoredRecord.ABSENT);

        engine.disk(TestRecords.disk(0.84));
        assertThat(reclaim()).isZero();

        engine.disk(TestRecords.disk(FILLING));
        assertThat(reclaim()).isPositive();
    }

    @Test
    void fewDeletesInAnAlmostEmptyStoreCauseNoCompaction() {
        deleteAll();
        reclaim();

        engine.space().deleted(Table.RECORDS, Key.of("key1"), 100_000);

        assertThat(reclaim()).isZero();
    }

    private List<Key> writeSmallValues() throws IOException {
        SplittableRandom random = new SplittableRandom(12);
        List<Key> keys =
                IntStream.range(0, 4_000).mapToObj(i -> Key.of("small" + i)).toList();
        List<Change> puts = new ArrayList<>();
        for (Key key : keys) {
            byte[] value = new byte[1_900];
            random.nextBytes(value);
            puts.add(new Change.Put(Table.RECORDS, key, TestRecords.record(value)));
        }
        write(puts);
        reopen();
        return keys;
    }

    /** Returns the number of compactions. */
    private int reclaim() {
        int compactions = 0;
        while (engine.space().reclaimNext()) {
            assertThat(bytesOnDisk()).isPositive();
            compactions++;
        }
        TestRecords.collectBlobs(engine);
        return compactions;
    }

    private void deleteAll() {
        List<Key> keys =
                IntStream.range(0, KEYS).mapToObj(i -> Key.of("key" + i)).toList();
        replace(Table.RECORDS, keys, TestRecords.record(""));
        replace(Table.HINTS, keys, StoredRecord.ABSENT);
    }

    private void replace(Table table, List<Key> keys, StoredRecord next) {
        Records records = new Records(shard.storage(), table, new NoTelemetry(), 0, RecordCompanion.NONE);
        List<TestShard.Write> writes = new ArrayList<>();
        for (Key key : keys) {
            TestShard.Write write = shard.new Write();
            writes.add(write);
            shard.onLoop(() -> {
                records.take(key, RecordReader.ifFound(record -> {
                    if (next.state().isAbsent()) {
                        records.drop(key, write);
                    } else {
                        records.write(key, next, write);
                    }
                }));
                return true;
            });
            if (writes.size() % 50 == 0) { // fewer than the reads that may wait
                writes.forEach(TestShard.Write::awaitSettled);
            }
        }
        writes.forEach(TestShard.Write::awaitSettled);
    }

    private void write(List<Change> changes) {
        TestShard.Write write = shard.new Write();
        shard.onLoop(() -> {
            shard.storage().write(changes, write);
            return true;
        });
        write.awaitSettled();
    }

    private long bytesOnDisk() {
        return engine.propertySum("rocksdb.total-sst-files-size").orElseThrow()
                + engine.property("rocksdb.total-blob-file-size").orElseThrow();
    }
}
