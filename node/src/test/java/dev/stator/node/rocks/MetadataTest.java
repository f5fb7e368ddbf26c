package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Storage.Lookup;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.IndexKey;
import dev.stator.node.rocks.encoding.RecordKey;
import dev.stator.node.rocks.index.IndexBuilder;
import dev.stator.node.rocks.index.RecordScans;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The metadata of a record is stored apart, and is never older than the record. */
class MetadataTest extends OpenEngine {
    private static final StoredRecord LARGE = TestRecords.record("large".repeat(100));
    private static final StoredRecord OTHER = TestRecords.record("other".repeat(100));
    private static final StoredRecord SMALL = TestRecords.record("small");
    private static final Key KEY = Key.of("k");
    private static final byte[] GROUPS = {0};

    @Test
    void metadataIsReadWithoutItsRecord() throws IOException {
        shard.write("k", LARGE).awaitApplied();
        assertMetadata(shard.onLoop(() -> shard.storage().lookupMetadata(KEY)), LARGE);
        reopen();

        assertMetadata(metadata("k"), LARGE);
        assertThat(metadata("none")).isEqualTo(RecordScans.ABSENT);
        assertThat(engine.recordReads()).isZero();
    }

    @Test
    void indexIsSkippedWhileRecordsAreSmall() {
        shard.write("k", LARGE);
        shard.write("small", SMALL).awaitApplied();

        for (int i = 0; i < PointReads.SMALL_IN_A_ROW + 100; i++) {
            assertThat(metadata("small")).isEqualTo(new Lookup.Found(SMALL));
        }
        assertThat(engine.metadataReads()).isEqualTo(PointReads.SMALL_IN_A_ROW);

        assertThat(metadata("k")).isEqualTo(new Lookup.Found(LARGE));
        assertMetadata(metadata("k"), LARGE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 90})
    void listHasAllKeysWithoutTheirLargeValues(int smallPercent) {
        List<Key> keys =
                IntStream.range(0, 1_000).mapToObj(i -> Key.of("k" + i)).toList();
        IntStream.range(0, 1_000).forEach(i -> shard.write("k" + i, i % 100 < smallPercent ? SMALL : LARGE));
        shard.sync().awaitSettled();

        for (Optional<Key> prefix : List.of(Optional.<Key>empty(), Optional.of(KEY))) {
            List<Storage.Entry> listed = list(prefix);

            assertThat(listed.stream().map(Storage.Entry::key).toList())
                    .isEqualTo(keys.stream().sorted(Storage.SCAN_ORDER).toList());
            assertThat(listed).extracting(Storage.Entry::record).isSubsetOf(found(SMALL), found(LARGE));
            if (smallPercent < 50) {
                assertThat(listed).allMatch(entry -> valueBytes(entry.record()) < 10);
            }
        }
    }

    @Test
    void listReadsOnlyTheValuesThatAreWanted() {
        StoredRecord recent = TestRecords.record(new byte[500], 2_000);
        IntStream.range(0, 1_000).forEach(i -> shard.write("k" + i, i % 100 == 0 ? recent : LARGE));
        shard.sync().awaitSettled();

        List<Storage.Entry> listed = list(new Storage.Wanted(Optional.empty(), true, 2_000));

        assertThat(listed)
                .hasSize(1_000)
                .filteredOn(entry -> valueBytes(entry.record()) > 0)
                .hasSize(10)
                .allMatch(entry -> entry.record().equals(found(recent)));
    }

    @Test
    void damagedMetadataIsReportedAndLeavesTheRecordReadable() throws Exception {
        shard.write("k", LARGE).awaitApplied();

        withoutEngine((database, notes) -> {
            byte[] entry = database.get(notes, IndexKey.of(KEY));
            entry[entry.length / 2] ^= 1;
            database.put(notes, IndexKey.of(KEY), entry);
        });

        assertThat(metadata("k")).matches(read -> read instanceof Lookup.Failed failed && failed.isDamaged());
        assertThat(list(Optional.empty())).containsExactly(new Storage.Entry(KEY, found(LARGE)));
        shard.write("k", LARGE).awaitApplied();
        assertMetadata(metadata("k"), LARGE);
    }

    /** Release 1600f8cd adds a byte to the number of groups, and earlier releases do not. */
    @ParameterizedTest
    @ValueSource(ints = {Long.BYTES, Long.BYTES + 1})
    void metadataIsBuiltAnewAfterAnOlderReleaseHasWritten(int groupsBytes) throws Exception {
        shard.write("k", LARGE).awaitApplied();

        withoutEngine((database, notes) -> {
            long groups = ByteBuffer.wrap(database.get(GROUPS)).getLong();
            database.put(
                    GROUPS, ByteBuffer.allocate(groupsBytes).putLong(groups + 1).array());
            database.put(RecordKey.of(KEY), OTHER.encoded());
            database.put(RecordKey.of(Key.of("broken")), Arrays.copyOf(OTHER.encoded(), 100));
            database.put(notes, IndexKey.before(KEY.position()), new byte[Long.BYTES]);
        });
        reopen(); // before the first page

        assertThat(engine.database().index().hasNamesUpTo(-1)).isEqualTo(groupsBytes > Long.BYTES);
        assertThat(metadata("k")).isEqualTo(found(OTHER));
        new IndexBuilder(engine.database().index(), engine.database().scans(), engine.partitions()).addPage();
        assertThat(engine.indexedShare()).isEqualTo(1);
        assertMetadata(metadata("k"), OTHER);
        assertThat(metadata("broken")).isInstanceOf(Lookup.Failed.class);
        assertThat(list(Optional.empty())).hasSize(2);
    }

    @Test
    void release1600f8cdIsMadeToBuildItsOwnIndexes() throws Exception {
        shard.write("k", LARGE).awaitApplied();

        withoutEngine((database, notes) -> assertThat(database.get(GROUPS)).hasSize(Long.BYTES));
    }

    private static Lookup found(StoredRecord record) {
        return new Lookup.Found(record);
    }

    private static long valueBytes(Lookup read) {
        return ((Lookup.Found) read).record().state().valueBytes();
    }

    private static void assertMetadata(Lookup read, StoredRecord of) {
        assertThat(read).isEqualTo(found(of));
        assertThat(valueBytes(read)).isZero();
    }

    private Lookup metadata(String key) {
        CompletableFuture<Lookup> answer = new CompletableFuture<>();
        shard.onLoop(() -> {
            shard.storage().readMetadata(Key.of(key), answer::complete);
            return true;
        });
        return TestShard.await(answer);
    }

    private List<Storage.Entry> list(Optional<Key> prefix) {
        return list(new Storage.Wanted(prefix, false));
    }

    private List<Storage.Entry> list(Storage.Wanted wanted) {
        List<Storage.Entry> entries = new ArrayList<>();
        Storage.Scan.Page page;
        do {
            Key after = entries.isEmpty() ? null : entries.getLast().key();
            CompletableFuture<Storage.Scan> scanned = new CompletableFuture<>();
            shard.onLoop(() -> {
                shard.storage()
                        .scanRecords(Span.ALL, wanted, after, new Storage.PageLimit(70, 1 << 20), scanned::complete);
                return true;
            });
            page = (Storage.Scan.Page) TestShard.await(scanned);
            entries.addAll(page.entries());
        } while (!page.isLast());
        return entries;
    }

    private interface RawUse {
        void with(RocksDB database, ColumnFamilyHandle notes) throws RocksDBException;
    }

    private void withoutEngine(RawUse use) throws IOException, RocksDBException {
        close();
        List<ColumnFamilyDescriptor> families = Stream.of(Family.values())
                .map(family -> new ColumnFamilyDescriptor(family.title()))
                .toList();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (RocksDB database = RocksDB.open(path.resolve("db").toString(), families, handles)) {
            use.with(database, handles.get(List.of(Family.values()).indexOf(Family.NOTES)));
            handles.forEach(ColumnFamilyHandle::close);
        }
        reopen();
    }
}
