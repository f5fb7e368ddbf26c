package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.node.port.BackgroundBudget;
import dev.stator.node.port.ManualTime;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage.Lookup;
import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.system.AdaptiveBudget;
import dev.stator.node.version.StoredRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Records in blob files are read, counted, checked and freed as records in tables are. */
class BlobFilesTest extends OpenEngine {
    private static final int MIB = 1 << 20;
    private static final int KEYS = 200;
    private static final int VALUE_BYTES = 40_000;
    private static final long ALL_BYTES = (long) KEYS * VALUE_BYTES;

    @BeforeEach
    void fill() throws IOException {
        write(0, KEYS, VALUE_BYTES);
        reopen();
    }

    @Override
    RocksOptions options() {
        return new RocksOptions(4 * MIB, MIB, MIB, 3, 2, 1, 100, MIB, Duration.ZERO, 1);
    }

    @Test
    void blobIsInMemoryOnceItWasRead() throws IOException {
        flush(); // so that no compaction replaces the table between the read and the lookup
        reopen();
        Lookup found = new Lookup.Found(record(7, VALUE_BYTES));

        assertThat(shard.lookup("k7")).isEqualTo(new Lookup.NotInMemory());
        assertThat(shard.read("k7")).isEqualTo(found);
        assertThat(shard.lookup("k7")).isEqualTo(found);
    }

    @Test
    void onlyRecordsFromTheThresholdAreBlobs() throws IOException {
        long before = blobBytes();

        write(KEYS, KEYS + 1_000, 1_900);
        flush();
        assertThat(blobBytes()).isEqualTo(before);

        write(KEYS, KEYS + 1_000, 2_048);
        flush();
        assertThat(blobBytes() - before).isGreaterThan(2_048_000);
    }

    @Test
    void sizeOfASpanIncludesItsBlobs() throws IOException {
        write(KEYS, 5 * KEYS, VALUE_BYTES); // the estimate counts whole blocks of keys
        flush();

        assertThat(engine.recordBytes(Span.of(0, 2))).isBetween(5 * ALL_BYTES * 3 / 10, 5 * ALL_BYTES * 7 / 10);
    }

    @Test
    void garbageBehindFilesWithoutAnyIsFreed() throws IOException {
        for (int round = 0; round < 3; round++) {
            write(KEYS, 2 * KEYS, VALUE_BYTES);
        }
        for (int i = KEYS; i < 2 * KEYS; i += 2) {
            write(i, i + 1, 10);
        }
        flush();
        engine.blobs().partitionDropped();

        TestRecords.collectBlobs(engine);

        assertThat(blobBytes()).isLessThan(ALL_BYTES * 16 / 10);
        for (int i = 0; i < KEYS; i++) {
            assertThat(shard.read("k" + i)).isEqualTo(new Lookup.Found(record(i, VALUE_BYTES)));
        }
    }

    @Test
    void littleGarbageWaitsWhileUsersWaitTooLong() throws IOException {
        ManualTime time = new ManualTime();
        engine.pace(busyBudget(time));
        shrinkEvery(8);
        long before = blobBytes();

        TestRecords.collectBlobs(engine);
        assertThat(blobBytes()).isEqualTo(before).isGreaterThan(ALL_BYTES);

        time.passMillis(2_000); // the users have left
        TestRecords.collectBlobs(engine);
        assertThat(blobBytes()).isLessThan(ALL_BYTES * 95 / 100);
    }

    @Test
    void littleGarbageIsCollectedBesideUsersWhoDoNotWait() throws IOException {
        BackgroundBudget budget = new AdaptiveBudget(new ManualTime(), 1, 50);
        budget.observed(100, 0, 0);
        engine.pace(budget);
        shrinkEvery(8);

        TestRecords.collectBlobs(engine);

        assertThat(blobBytes()).isLessThan(ALL_BYTES * 95 / 100);
    }

    @Test
    void muchGarbageIsCollectedWhileUsersWaitTooLong() throws IOException {
        engine.pace(busyBudget(new ManualTime()));
        shrinkEvery(2);

        TestRecords.collectBlobs(engine);

        assertThat(blobBytes()).isLessThan(ALL_BYTES * 3 / 4);
    }

    @Test
    void fullDiskMakesLittleGarbageUrgent() throws IOException {
        engine.pace(busyBudget(new ManualTime()));
        shrinkEvery(8);

        engine.disk(TestRecords.disk(0.86));
        TestRecords.collectBlobs(engine);

        assertThat(blobBytes()).isLessThan(ALL_BYTES * 95 / 100);
    }

    private static BackgroundBudget busyBudget(ManualTime time) {
        BackgroundBudget budget = new AdaptiveBudget(time, 1, 50);
        time.passMillis(1_000);
        budget.observed(100, 100, 0);
        return budget;
    }

    /** Makes garbage, and compacts it as the drop of a partition does. */
    private void shrinkEvery(int keys) throws IOException {
        for (int i = 0; i < KEYS; i += keys) {
            write(i, i + 1, 10);
        }
        flush();
        engine.blobs().partitionDropped();
    }

    @Test
    void littleGarbageOfDeletesIsNotCollected() throws IOException {
        for (int i = 0; i < KEYS; i += 8) {
            write(i, i + 1, 10);
        }
        flush();

        TestRecords.collectBlobs(engine);

        assertThat(blobBytes()).isGreaterThan(ALL_BYTES);
    }

    @Test
    void endlessOverwritesKeepTheFilesSmallAndEveryNewestValue() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        int[] newest = IntStream.range(0, KEYS).toArray();

        for (int number = KEYS; number < 6 * KEYS; number++) {
            int key = random.nextInt(KEYS);
            newest[key] = number;
            shard.write("k" + key, record(number, VALUE_BYTES)).awaitSettled();
            if (number % 20 == 0) {
                TestRecords.collectBlobs(engine);
            }
        }

        assertThat(blobBytes()).isLessThan(2 * ALL_BYTES);
        reopen();
        for (int key = 0; key < KEYS; key++) {
            assertThat(shard.read("k" + key)).isEqualTo(new Lookup.Found(record(newest[key], VALUE_BYTES)));
        }
    }

    @Test
    void damagedBlobIsAFailedReadAndNeverAbsent() throws IOException {
        byte[] bytes = Files.readAllBytes(oldestFile());
        bytes[VALUE_BYTES / 2] ^= 1;
        Files.write(oldestFile(), bytes);

        List<Lookup> failed = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            Lookup read = shard.read("k" + i);
            if (!read.equals(new Lookup.Found(record(i, VALUE_BYTES)))) {
                failed.add(read);
                assertThat(shard.lookup("k" + i)).isEqualTo(new Lookup.NotInMemory());
            }
        }

        assertThat(failed).singleElement().matches(read -> read instanceof Lookup.Failed one && one.isDamaged());
    }

    @Test
    void fileThatIsDeletedFromARunningNodeIsNoticed() throws IOException {
        Path file = oldestFile();
        Files.delete(file);

        assertThatThrownBy(engine::requireFiles).hasMessageContaining(String.valueOf(file.getFileName()));
    }

    @Test
    void missingOrCutFileIsReportedAtTheStartAndCanBeRestored() throws IOException {
        Path file = oldestFile();
        byte[] whole = Files.readAllBytes(file);
        engine.close();

        Files.delete(file);
        assertStartReports(file);
        Files.write(file, Arrays.copyOf(whole, whole.length / 2));
        assertStartReports(file);

        Files.write(file, whole);
        reopen();
        assertThat(shard.read("k0")).isEqualTo(new Lookup.Found(record(0, VALUE_BYTES)));
    }

    /** Older releases set no option for blob files. */
    @Test
    void databaseWithoutOptionsForBlobsReadsAndKeepsThem() throws IOException, RocksDBException {
        compactWith(new ColumnFamilyOptions());

        assertThat(shard.read("k7")).isEqualTo(new Lookup.Found(record(7, VALUE_BYTES)));
    }

    @Test
    void largeValuesThatAnOlderReleaseKeptInTablesMoveToBlobFilesOnce() throws IOException, RocksDBException {
        compactWith(new ColumnFamilyOptions()
                .setEnableBlobGarbageCollection(true)
                .setBlobGarbageCollectionAgeCutoff(1)
                .setTargetFileSizeBase(MIB));
        assertThat(blobBytes()).isZero();

        while (engine.space().reclaimNext()) {
            assertThat(blobBytes()).isPositive();
        }

        assertThat(engine.property("rocksdb.live-sst-files-size").orElseThrow()).isLessThan(ALL_BYTES / 20);
        reopen();
        assertThat(engine.space().reclaimNext()).isFalse();
        for (int i = 0; i < KEYS; i++) {
            assertThat(shard.read("k" + i)).isEqualTo(new Lookup.Found(record(i, VALUE_BYTES)));
        }
    }

    @Test
    void smallValuesThatAnOlderReleaseKeptInBlobFilesReturnToTablesUnderOverwrites()
            throws IOException, RocksDBException {
        int keys = 6_000;
        write(0, keys, 1_000);
        compactWith(new ColumnFamilyOptions().setEnableBlobFiles(true).setMinBlobSize(512));
        assertThat(blobBytes()).isGreaterThan(keys * 1_000L);

        write(0, keys * 2 / 3, 1_001);
        flush();
        TestRecords.collectBlobs(engine);

        assertThat(blobBytes()).isZero();
        for (int i = 0; i < keys; i++) {
            assertThat(shard.read("k" + i)).isEqualTo(new Lookup.Found(record(i, i < keys * 2 / 3 ? 1_001 : 1_000)));
        }
    }

    /** Rewrites all records as a release with these options would, and starts this release on them. */
    private void compactWith(ColumnFamilyOptions older) throws IOException, RocksDBException {
        engine.close();
        List<ColumnFamilyDescriptor> families = Stream.of(Family.values())
                .map(family -> new ColumnFamilyDescriptor(family.title(), older))
                .toList();
        try (older;
                RocksDB raw = RocksDB.open(path.resolve("db").toString(), families, new ArrayList<>());
                CompactRangeOptions all = new CompactRangeOptions()) {
            all.setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce);
            raw.compactRange(raw.getDefaultColumnFamily(), null, null, all);
        }
        reopen();
    }

    private void assertStartReports(Path file) throws IOException {
        try (RocksEngine started = RocksEngine.open(directory, options(), fatal -> {})) {
            assertThat(started.lost().orElseThrow())
                    .contains("its disk is damaged", String.valueOf(file.getFileName()));
        }
    }

    private void write(int first, int end, int bytes) {
        for (int i = first; i < end; i++) {
            TestShard.Write write = shard.write("k" + i, record(i, bytes));
            if (i % 10 == 0 || i == end - 1) {
                write.awaitSettled();
            }
        }
    }

    private void flush() throws IOException {
        try {
            engine.database().compact(Family.RECORDS, null, null);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    private static StoredRecord record(int number, int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom(number).nextBytes(value); // random bytes cannot be compressed
        return TestRecords.record(value);
    }

    private long blobBytes() {
        return engine.property("rocksdb.live-blob-file-size").orElseThrow();
    }

    private Path oldestFile() throws IOException {
        try (Stream<Path> files = Files.list(path.resolve("db"))) {
            return files.filter(file -> file.toString().endsWith(".blob"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
    }
}
