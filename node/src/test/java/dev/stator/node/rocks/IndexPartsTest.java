package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.Storage.Lookup;
import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.RecordKey;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;

/** Tests tables with partitioned indexes and filters, and those of release 18b957b, which have whole ones. */
class IndexPartsTest {
    private static final int RECORDS = 1000;

    @Test
    void tablesWithoutPartitionedIndexesStayReadable(@TempDir Path path) throws Exception {
        open(path, shard -> {});
        raw(path, database -> {
            for (int i = 0; i < RECORDS; i++) {
                database.put(
                        RecordKey.of(Key.of("k" + i)), TestRecords.record("old").encoded());
            }
            try (FlushOptions flush = new FlushOptions()) {
                database.flush(flush);
            }
            assertThat(parts(database)).containsExactly(0L);
        });

        open(path, shard -> {
            for (int i = 0; i < RECORDS; i += 2) {
                shard.write("k" + i, "new").awaitApplied();
            }
        });
        open(
                path,
                shard -> { // the log has been written to a table
                    for (int i = 0; i < RECORDS; i++) {
                        StoredRecord record = TestRecords.record(i % 2 == 0 ? "new" : "old");
                        assertThat(shard.read("k" + i)).isEqualTo(new Lookup.Found(record));
                        assertThat(shard.read("none" + i)).isEqualTo(new Lookup.Found(StoredRecord.ABSENT));
                    }
                });

        raw(path, database -> assertThat(parts(database)).contains(0L).anyMatch(parts -> parts > 0));
    }

    private static List<Long> parts(RocksDB database) throws RocksDBException {
        return database.getPropertiesOfAllTables().values().stream()
                .map(TableProperties::getIndexPartitions)
                .toList();
    }

    private static void open(Path path, Consumer<TestShard> use) throws IOException {
        try (DataDirectory directory = DataDirectory.open(path, TestRecords.SETTINGS);
                RocksEngine engine = RocksEngine.open(directory, TestRecords.OPTIONS, fatal -> {});
                TestShard shard = new TestShard(engine)) {
            use.accept(shard);
        }
    }

    /** Opens the database with RocksDB's default index and filter for new tables. */
    private static void raw(Path path, RawUse use) throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (BloomFilter filter = new BloomFilter(10);
                ColumnFamilyOptions family = new ColumnFamilyOptions()
                        .setTableFormatConfig(new BlockBasedTableConfig().setFilterPolicy(filter));
                DBOptions options = new DBOptions();
                RocksDB database = RocksDB.open(
                        options,
                        path.resolve("db").toString(),
                        Stream.of(Family.values())
                                .map(one -> new ColumnFamilyDescriptor(one.title(), family))
                                .toList(),
                        handles)) {
            use.with(database);
            handles.forEach(ColumnFamilyHandle::close);
        }
    }

    private interface RawUse {
        void with(RocksDB database) throws RocksDBException;
    }
}
