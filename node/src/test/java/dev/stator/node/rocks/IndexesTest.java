package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Arc;
import dev.stator.node.port.Change;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.ManualTime;
import dev.stator.node.port.MemoryTables;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.IndexEntry;
import dev.stator.node.rocks.encoding.IndexKey;
import dev.stator.node.rocks.encoding.LeafKey;
import dev.stator.node.rocks.encoding.QueuedWrite;
import dev.stator.node.rocks.encoding.RecordKey;
import dev.stator.node.rocks.index.IndexBuilder;
import dev.stator.node.rocks.index.RecordIndex;
import dev.stator.node.system.AdaptiveBudget;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The indexes give what a scan of the records gives, also while they are built. */
class IndexesTest extends OpenEngine {
    private static final int PARTITIONS = TestRecords.SETTINGS.partitions();
    private static final int KEYS = 3_000;

    private final MemoryTables expected = new MemoryTables();

    @Test
    void partsFollowPutsDropsAndDroppedPartitions() {
        putAll("k", KEYS, "old");
        putAll("k", 100, "new");
        write(List.of(new Change.Drop(Table.RECORDS, Key.of("k7")), new Change.DropPartition(3, PARTITIONS)));

        assertRightIndexes();
    }

    @Test
    void partsThatDoNotAddUpToTheirLeafAreUnknown() {
        Key key = Key.of("k0");
        putAll("k", 1, "old");
        LeafId leaf = LeafId.of(key, PARTITIONS);

        shard.onLoop(() -> {
            shard.storage().write(List.of(new Change.PutLeaf(leaf, LeafSum.UNKNOWN)), Storage.Progress.UNWATCHED);
            return true;
        });
        shard.sync().awaitSettled();

        assertThat(parts(Arc.of(leaf.partition(), PARTITIONS))).isEqualTo(Storage.Leaves.Found.UNKNOWN.sums());
    }

    @Test
    void prefixReadsItsMatchesAndOneRecordPerPage() {
        putAll("k", KEYS, "old");
        putAll("rare", 10, "old");

        assertThat(read("rare", 100)).hasSizeBetween(10, 12);
        assertThat(read("none", 100)).hasSizeLessThan(3);
    }

    @Test
    void prefixOfAnyBytesGivesItsKeysInTheOrderOfTheRing() {
        Random random = new Random(33);
        byte[] alphabet = {0, 1, 'a', (byte) 0xfe, (byte) 0xff};
        Supplier<Key> anyKey = () -> {
            byte[] bytes = new byte[1 + random.nextInt(5)];
            IntStream.range(0, bytes.length).forEach(i -> bytes[i] = alphabet[random.nextInt(alphabet.length)]);
            return Key.of(bytes);
        };
        write(Stream.generate(anyKey)
                .limit(KEYS)
                .<Change>map(key -> new Change.Put(Table.RECORDS, key, TestRecords.record("v")))
                .toList());

        for (int run = 0; run < 40; run++) {
            assertMatches(anyKey.get(), 1 + random.nextInt(40));
        }
    }

    @Test
    void recordsOfAnOlderReleaseAreIndexedWhileWritesGoOnAndOverARestart() throws Exception {
        putAll("k", KEYS, "old");
        writeAsOlderRelease(List.of(Key.of("k1"), Key.of("rare")));
        assertThat(engine.indexedShare()).isZero();
        assertThat(parts(Arc.of(0, PARTITIONS))).isEqualTo(Storage.Leaves.Found.UNKNOWN.sums());
        assertMatches(Key.of("rare"), 100);

        IndexBuilder builder =
                new IndexBuilder(engine.database().index(), engine.database().scans(), PARTITIONS);
        for (int page = 0; page < 4; page++) {
            builder.addPage();
            putAll("k", 50, "page" + page);
        }
        double built = engine.indexedShare();
        reopen();
        assertThat(engine.indexedShare()).isEqualTo(built).isStrictlyBetween(0.2, 0.5);
        assertMatches(Key.of("k1"), 100);

        engine.pace(new AdaptiveBudget(new ManualTime(), 1, 50));
        for (int round = 0; round < 10_000 && engine.indexedShare() < 1; round++) {
            putAll("k", 20, "round" + round);
        }
        assertRightIndexes();
        assertThat(read("rare", 100)).hasSizeLessThan(4);
    }

    @Test
    void pageLeavesOutWhatWasWrittenOrDroppedSinceItWasRead() throws RocksDBException {
        RecordIndex index = engine.database().index();
        List<QueuedWrite.Encoded> page = List.of(IndexKey.entry(Key.of("k0"), IndexEntry.unreadable()));

        index.beginPage();
        putAll("k", 1, "new");
        assertThat(index.addPage(page, OptionalLong.empty())).isTrue();
        assertRightIndexes();

        index.beginPage();
        write(List.of(new Change.DropPartition(Key.of("k0").partition(PARTITIONS), PARTITIONS)));
        assertThat(index.addPage(page, OptionalLong.empty())).isFalse();
        assertRightIndexes();
    }

    private void putAll(String prefix, int count, String value) {
        write(IntStream.range(0, count)
                .<Change>mapToObj(i -> new Change.Put(Table.RECORDS, Key.of(prefix + i), TestRecords.record(value)))
                .toList());
    }

    /** Writes the changes with the leaves that they change. */
    private void write(List<Change> changes) {
        List<Change> batch = new ArrayList<>();
        for (Change change : changes) {
            batch.addAll(withLeaf(change));
        }
        TestShard.Write write = shard.new Write();
        shard.onLoop(() -> {
            shard.storage().write(batch, write);
            return true;
        });
        write.awaitApplied();
    }

    private List<Change> withLeaf(Change change) {
        List<Change> both = new ArrayList<>(List.of(change));
        if (change instanceof Change.Put put) {
            both.add(leafAfter(put.key(), put.record()));
        } else if (change instanceof Change.Drop drop) {
            both.add(leafAfter(drop.key(), StoredRecord.ABSENT));
        }
        expected.apply(both);
        return both;
    }

    private Change.PutLeaf leafAfter(Key key, StoredRecord record) {
        LeafId leaf = LeafId.of(key, PARTITIONS);
        LeafSum before = expected.leaves(leaf.partition()).getOrDefault(leaf.leaf(), LeafSum.ZERO);
        return new Change.PutLeaf(
                leaf,
                before.minus(LeafSum.of(key, expected.record(Table.RECORDS, key)))
                        .plus(LeafSum.of(key, record)));
    }

    /** Writes records, leaves and the number of groups as release 139007c does, and opens the engine again. */
    private void writeAsOlderRelease(List<Key> keys) throws IOException, RocksDBException {
        close();
        List<ColumnFamilyDescriptor> families = Stream.of(Family.values())
                .map(family -> new ColumnFamilyDescriptor(family.title()))
                .toList();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (RocksDB database = RocksDB.open(path.resolve("db").toString(), families, handles)) {
            for (Key key : keys) {
                StoredRecord record = TestRecords.record("older");
                Change.PutLeaf leaf = (Change.PutLeaf)
                        withLeaf(new Change.Put(Table.RECORDS, key, record)).get(1);
                database.put(RecordKey.of(key), record.encoded());
                database.put(
                        handles.get(List.of(Family.values()).indexOf(Family.LEAVES)),
                        LeafKey.of(leaf.leaf()),
                        LeafKey.encoded(leaf.sum()));
            }
            long groups = ByteBuffer.wrap(database.get(new byte[] {0})).getLong();
            database.put(
                    new byte[] {0},
                    ByteBuffer.allocate(Long.BYTES).putLong(groups + 1).array());
            handles.forEach(ColumnFamilyHandle::close);
        }
        reopen();
    }

    private void assertRightIndexes() {
        assertThat(engine.indexedShare()).isEqualTo(1);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            Arc whole = Arc.of(partition, PARTITIONS);
            for (Arc arc : List.of(whole, whole.part(partition, Arc.PARTS), whole.part(partition, 4 * Arc.PARTS))) {
                assertThat(parts(arc)).as("%s", arc).isEqualTo(expected.parts(arc));
            }
        }
        assertMatches(Key.of("k"), 200);
    }

    private void assertMatches(Key prefix, int pageKeys) {
        assertThat(read(prefix, pageKeys).stream()
                        .filter(key -> key.startsWith(prefix))
                        .toList())
                .as("%s in pages of %d", prefix, pageKeys)
                .isEqualTo(expected.all(Table.RECORDS).keySet().stream()
                        .filter(key -> key.startsWith(prefix))
                        .toList());
    }

    private Map<Integer, LeafSum> parts(Arc arc) {
        CompletableFuture<Storage.Leaves> parts = new CompletableFuture<>();
        shard.onLoop(() -> {
            shard.storage().readParts(arc, parts::complete);
            return true;
        });
        return ((Storage.Leaves.Found) TestShard.await(parts)).sums();
    }

    private List<Key> read(String prefix, int pageKeys) {
        return read(Key.of(prefix), pageKeys);
    }

    /** The keys of all records that the pages of this prefix have. */
    private List<Key> read(Key prefix, int pageKeys) {
        List<Key> keys = new ArrayList<>();
        Storage.Scan.Page page;
        do {
            Key after = keys.isEmpty() ? null : keys.getLast();
            CompletableFuture<Storage.Scan> scanned = new CompletableFuture<>();
            shard.onLoop(() -> {
                Storage.Wanted wanted = new Storage.Wanted(Optional.of(prefix), false);
                Storage.PageLimit limit = new Storage.PageLimit(pageKeys, 1 << 20);
                shard.storage().scanRecords(Span.ALL, wanted, after, limit, scanned::complete);
                return true;
            });
            page = (Storage.Scan.Page) TestShard.await(scanned);
            page.entries().forEach(entry -> keys.add(entry.key()));
        } while (!page.isLast());
        return keys;
    }
}
