package dev.stator.node.rocks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.node.port.Change;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Storage.Lookup;
import dev.stator.node.port.Table;
import dev.stator.node.rocks.database.DiskDamage;
import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.node.rocks.directory.DatabaseFiles;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.RocksDBException;

/** Damage that no write can repair ends the process once, and each later start reports it (FAILURES 8). */
class DiskDamageTest extends OpenEngine {
    private static final int MIB = 1 << 20;
    private static final int KEYS = 200;
    private static final int TABLE_VALUE_BYTES = 500;
    private static final int BLOB_VALUE_BYTES = 40_000;

    @Override
    RocksOptions options() {
        return new RocksOptions(4 * MIB, MIB, MIB, 3, 2, 1, 100, MIB, Duration.ZERO, 1);
    }

    @ParameterizedTest
    @EnumSource(Family.class)
    void compactionOfADamagedTableEndsTheProcessOnce(Family family) throws Exception {
        Path table = damagedTable(family);

        failCompaction(family);

        assertEndsOnceAndNames(table);
    }

    @ParameterizedTest
    @EnumSource(Family.class)
    void readThatHasNoRepairEndsTheProcessOnce(Family family) throws Exception {
        Path table = damagedTable(family);

        switch (family) {
            case RECORDS -> scan(Table.RECORDS);
            case HINTS -> scan(Table.HINTS);
            case LEAVES -> this.<Storage.Leaves>ask((storage, then) -> storage.readLeaves(0, then));
            case NOTES -> this.<Storage.Note>ask((storage, then) -> storage.readNote("a0", then));
        }

        assertEndsOnceAndNames(table);
    }

    @Test
    void readOfOneDamagedRecordIsLeftToTheRepair() throws Exception {
        damagedTable(Family.RECORDS);

        List<Lookup> reads = readAll();

        assertThat(reads).anyMatch(read -> read instanceof Lookup.Failed failed && failed.isDamaged());
        assertThat(exits).isEmpty();
    }

    @Test
    void scanGoesOnBehindADamagedBlob() throws Exception {
        damageSomeBlobs();

        Storage.Scan.Page page = (Storage.Scan.Page) this.<Storage.Scan>ask((storage, then) ->
                storage.scan(Table.RECORDS, Span.ALL, null, new Storage.PageLimit(KEYS, 64 * MIB), then));

        assertThat(page.entries()).hasSize(KEYS);
        assertThat(page.entries())
                .filteredOn(entry -> entry.record() instanceof Lookup.Failed failed && failed.isDamaged())
                .hasSize(damagedKeys().size());
        assertThat(exits).isEmpty();
    }

    @Test
    void collectionOfADamagedBlobEndsTheProcessOnceAndWaitsForTheRepair() throws Exception {
        damageSomeBlobs();
        List<Integer> damaged = damagedKeys();
        write(IntStream.range(0, KEYS) // each file keeps some live blobs
                .filter(i -> i % 4 != 0 && !damaged.contains(i))
                .<Change>mapToObj(i -> new Change.Drop(Table.RECORDS, Key.of("k" + i)))
                .toList());
        engine.database().compact(Family.RECORDS, null, null);
        assertThat(engine.blobs().steer()).as("the collection has succeeded").isFalse();
        shard.write("next", "bread").awaitSettled();
        assertThat(exits).hasSize(1);

        reopen();
        Set<Key> reported = ConcurrentHashMap.newKeySet();
        engine.repairBy(reported::add);
        assertThat(engine.blobs().steer()).as("a collection has run").isFalse();
        assertThat(reported).hasSameSizeAs(damaged);
        damaged.forEach(
                i -> shard.write("k" + i, record(i, BLOB_VALUE_BYTES, 0)).awaitSettled());
        engine.blobs().steer();

        assertThat(engine.lost()).isEmpty();
        assertThat(directory.hasDamagedBlobs()).isFalse();
        assertThat(engine.database().number("live-blob-file-size")).isLessThan((long) KEYS * BLOB_VALUE_BYTES);
        assertThat(shard.write("next", "bread").awaitSettled().told).contains("durable");
        assertThat(damagedKeys()).isEmpty();
        assertThat(exits).isEmpty();
    }

    private void damageSomeBlobs() throws Exception {
        writeRecords(BLOB_VALUE_BYTES, 0);
        engine.database().compact(Family.RECORDS, null, null);
        close();
        for (String name : DatabaseFiles.names(path.resolve("db"))) {
            if (name.endsWith(".blob")) {
                flipBit(path.resolve("db").resolve(name), BLOB_VALUE_BYTES / 2);
            }
        }
        open();
        assertThat(damagedKeys()).isNotEmpty();
    }

    private List<Integer> damagedKeys() {
        List<Lookup> reads = readAll();
        return IntStream.range(0, KEYS)
                .filter(i -> reads.get(i) instanceof Lookup.Failed)
                .boxed()
                .toList();
    }

    /** The end of a table has its filter, index, properties and footer. */
    @Test
    void damagedEndOfATableIsReportedOrReturnsNoWrongRecord() throws Exception {
        Path table = table(Family.RECORDS);
        byte[] whole = Files.readAllBytes(table);
        int reported = 0;

        for (int fromEnd : new int[] {1, 10, 30, 50, 60, 200, 700, 1_300, 1_600, 2_000}) {
            close();
            flipBit(table, whole.length - fromEnd);
            open();

            if (engine.isDamaged()) {
                assertThat(engine.lost().orElseThrow()).contains("its disk is damaged");
                reported++;
            } else {
                assertEachRecordIsCurrentOrFails(0);
            }
            Files.write(table, whole);
        }

        assertThat(reported).isPositive();
    }

    @Test
    void acceptedDamageLeavesTheOtherRecordsReadableAndTakesWrites() throws Exception {
        damagedTable(Family.RECORDS);
        scan(Table.RECORDS);
        accept();

        assertThat(engine.lost()).isEmpty();
        assertThat(scan(Table.RECORDS)).isInstanceOf(Storage.Scan.Failed.class);
        assertEachRecordIsCurrentOrFails(0);
        assertThat(readAll()).filteredOn(Lookup.Failed.class::isInstance).hasSizeBetween(1, KEYS / 10);
        failCompaction(Family.RECORDS);
        assertThat(shard.write("next", "bread").awaitSettled().told).contains("durable");
        assertThat(exits).isEmpty();
    }

    @Test
    void acceptedDamageIsReportedAgainAfterTheNextStart() throws Exception {
        Path table = damagedTable(Family.RECORDS);
        scan(Table.RECORDS);
        accept();

        reopen();
        scan(Table.RECORDS);

        assertEndsOnceAndNames(table);
    }

    @Test
    void acceptedDamageStillHidesOlderVersions() throws Exception {
        table(Family.RECORDS);
        writeRecords(TABLE_VALUE_BYTES, 1);
        reopen(); // replays the log into a second table
        Path newer = newestTable(Family.RECORDS);
        close();
        flipBit(newer, Files.size(newer) / 2);
        open();
        scan(Table.RECORDS);

        accept();

        assertThat(engine.lost()).isEmpty();
        assertThat(readAll()).anyMatch(Lookup.Failed.class::isInstance);
        assertEachRecordIsCurrentOrFails(1);
    }

    @Test
    void acceptanceOfAMissingTableIsUsedUpAndChangesNothing() throws Exception {
        Path table = table(Family.RECORDS);
        close();
        directory.noteDamage("an earlier one");
        Path away = Files.move(table, path.resolve("away"));
        open();

        accept();

        assertThat(engine.lost().orElseThrow()).contains(String.valueOf(table.getFileName()));
        assertThat(path.resolve("accept-rollback")).doesNotExist();
        Files.move(away, table);
        accept();
        assertThat(engine.lost()).isEmpty();
        assertThat(readAll()).allMatch(Lookup.Found.class::isInstance);
        assertThat(path.resolve("stand-in")).doesNotExist();
    }

    @Test
    void failureThatIsNoDamageIsNotNoted() throws IOException {
        IOException failure = new IOException("an fsync failed", new IOException("No space left on device"));

        assertThat(DiskDamage.noted(directory, failure)).isSameAs(failure);

        assertThat(directory.notedDamage()).isEmpty();
    }

    private void assertEndsOnceAndNames(Path file) throws IOException {
        assertThat(exits)
                .isNotEmpty()
                .allMatch(exit -> String.valueOf(exit.getMessage()).contains("damaged"));
        close();
        byte[] before = Files.readAllBytes(file);
        for (int start = 0; start < 2; start++) {
            open();

            assertThat(engine.lost().orElseThrow()).contains("its disk is damaged", String.valueOf(file.getFileName()));
            assertThat(shard.write("note", "kept").awaitSettled().told).contains("durable");
            engine.requireFiles();
            assertThat(exits).isEmpty();
            close();
        }
        assertThat(file).hasBinaryContent(before);
    }

    private void assertEachRecordIsCurrentOrFails(int version) {
        List<Lookup> reads = readAll();
        for (int i = 0; i < KEYS; i++) {
            if (!(reads.get(i) instanceof Lookup.Failed)) {
                assertThat(reads.get(i)).isEqualTo(new Lookup.Found(record(i, TABLE_VALUE_BYTES, version)));
            }
        }
    }

    private void accept() throws IOException {
        directory.acceptLoss();
        reopen();
    }

    /** Writes the same keys again, so that the compaction must merge the tables, and then tries another write. */
    private void failCompaction(Family family) {
        fill(family);
        assertThatThrownBy(() -> engine.database().compact(family, null, null)).isInstanceOf(RocksDBException.class);
        shard.write("next", "bread").awaitSettled();
    }

    /** Flips a bit in a block that no start reads. */
    private Path damagedTable(Family family) throws IOException, RocksDBException {
        Path table = table(family);
        close();
        flipBit(table, family == Family.RECORDS ? Files.size(table) / 2 : 20);
        open();
        assertThat(engine.lost()).isEmpty();
        return table;
    }

    private Path table(Family family) throws IOException, RocksDBException {
        fill(family);
        engine.database().compact(family, null, null);
        return newestTable(family);
    }

    /** A table has the name of its family among its properties. */
    private Path newestTable(Family family) throws IOException {
        String property = "name" + new String(family.title(), ISO_8859_1);
        List<String> names = new ArrayList<>(DatabaseFiles.names(path.resolve("db")));
        names.sort(Comparator.reverseOrder());
        for (String name : names) {
            Path file = path.resolve("db").resolve(name);
            if (name.endsWith(".sst") && Files.readString(file, ISO_8859_1).contains(property)) {
                return file;
            }
        }
        throw new AssertionError("no table of " + family);
    }

    private void fill(Family family) {
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            StoredRecord record = record(i, TABLE_VALUE_BYTES, 0);
            changes.add(
                    switch (family) {
                        case RECORDS -> new Change.Put(Table.RECORDS, Key.of("k" + i), record);
                        case HINTS -> new Change.Put(Table.HINTS, Key.of("k" + i), record);
                        case LEAVES -> new Change.PutLeaf(new Change.LeafId(i % 64, i / 64), new LeafSum(1, i));
                        case NOTES -> new Change.PutNote("a" + i, record.encoded());
                    });
        }
        write(changes);
    }

    private void writeRecords(int bytes, int version) {
        for (int i = 0; i < KEYS; i++) {
            shard.write("k" + i, record(i, bytes, version));
        }
        shard.sync().awaitSettled();
    }

    private void write(List<Change> changes) {
        shard.onLoop(() -> {
            shard.storage().write(changes, Storage.Progress.UNWATCHED);
            return true;
        });
        shard.sync().awaitSettled();
    }

    private List<Lookup> readAll() {
        return IntStream.range(0, KEYS).mapToObj(i -> shard.read("k" + i)).toList();
    }

    private Storage.Scan scan(Table table) {
        return ask((storage, then) -> storage.scan(table, Span.ALL, null, new Storage.PageLimit(KEYS, MIB), then));
    }

    private <T> T ask(BiConsumer<Storage, Consumer<T>> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        shard.onLoop(() -> {
            question.accept(shard.storage(), answer::complete);
            return true;
        });
        return TestShard.await(answer);
    }

    private static StoredRecord record(int number, int bytes, int version) {
        byte[] value = new byte[bytes];
        new SplittableRandom((long) version * KEYS + number).nextBytes(value); // random bytes cannot be compressed
        return TestRecords.record(value);
    }

    private static void flipBit(Path file, long at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[(int) at] ^= 1;
        Files.write(file, bytes);
    }
}
