package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.Change;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.MemoryTables;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Storage.PageLimit;
import dev.stator.node.port.Table;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests records, hints, leaves and notes, each table by itself and several in one batch. */
class TablesTest extends OpenEngine {
    private static final PageLimit ALL_ON_ONE_PAGE = new PageLimit(1_000_000, 1 << 30);

    @Test
    void batchIsCompleteAfterARestart() throws IOException {
        StoredRecord milk = TestRecords.record("milk");
        StoredRecord tea = TestRecords.record("tea");
        write(
                new Change.Put(Table.RECORDS, Key.of("cart"), milk),
                new Change.Put(Table.HINTS, Key.of("cart"), tea),
                new Change.PutLeaf(new LeafId(7, 3), new LeafSum(1, 2)),
                new Change.PutLeaf(new LeafId(8, 0), new LeafSum(3, 4)),
                new Change.PutNote("life", "42".getBytes(StandardCharsets.UTF_8)));

        reopen();

        assertThat(read(Table.RECORDS, "cart")).isEqualTo(new Storage.Lookup.Found(milk));
        assertThat(read(Table.HINTS, "cart")).isEqualTo(new Storage.Lookup.Found(tea));
        assertThat(this.<Storage.Leaves>await(then -> shard.storage().readLeaves(7, then)))
                .isEqualTo(new Storage.Leaves.Found(Map.of(3, new LeafSum(1, 2))));
        Storage.Note note = await(then -> shard.storage().readNote("life", then));
        assertThat(((Storage.Note.Found) note).value().orElseThrow()).asString().isEqualTo("42");
        Storage.Note none = await(then -> shard.storage().readNote("death", then));
        assertThat(((Storage.Note.Found) none).value()).isEqualTo(Optional.empty());
    }

    @Test
    void droppedPartitionLosesOnlyItsRecordsAndLeaves() throws IOException {
        StoredRecord milk = TestRecords.record("milk");
        List<Key> keys = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            Key key = Key.of("key" + i);
            keys.add(key);
            write(
                    new Change.Put(Table.RECORDS, key, milk),
                    new Change.Put(Table.HINTS, key, milk),
                    new Change.PutLeaf(new LeafId(key.partition(4), i), new LeafSum(1, i)));
        }

        write(new Change.DropPartition(0, 4), new Change.DropPartition(3, 4));
        Key kept =
                keys.stream().filter(key -> key.partition(4) == 3).findFirst().orElseThrow();
        write(new Change.Put(Table.RECORDS, kept, milk));

        for (boolean isAfterRestart : List.of(false, true)) {
            for (Key key : keys) {
                boolean isThere = key.equals(kept) || key.partition(4) == 1 || key.partition(4) == 2;
                Storage.Lookup expected = new Storage.Lookup.Found(isThere ? milk : StoredRecord.ABSENT);
                Storage.Lookup found = await(then -> shard.storage().read(Table.RECORDS, key, then));
                assertThat(found).as(key + ", restarted: " + isAfterRestart).isEqualTo(expected);
                assertThat(shard.storage().lookup(Table.RECORDS, key)).isIn(expected, new Storage.Lookup.NotInMemory());
                found = await(then -> shard.storage().read(Table.HINTS, key, then));
                assertThat(found).isEqualTo(new Storage.Lookup.Found(milk));
            }
            assertThat(leaves(0)).isEmpty();
            assertThat(leaves(1)).isNotEmpty();
            assertThat(leaves(3)).isEmpty();
            assertThat(engine.syncedGroups())
                    .as("the count of groups is in the same table")
                    .isPositive();
            if (!isAfterRestart) {
                long groups = engine.syncedGroups();
                reopen();
                assertThat(engine.groupsAtStart()).isGreaterThanOrEqualTo(groups);
            }
        }
    }

    private Map<Integer, LeafSum> leaves(int partition) {
        Storage.Leaves leaves = await(then -> shard.storage().readLeaves(partition, then));
        return ((Storage.Leaves.Found) leaves).sums();
    }

    @Test
    void recordDroppedFromOneTableStaysInTheOther() {
        StoredRecord milk = TestRecords.record("milk");
        write(new Change.Put(Table.RECORDS, Key.of("cart"), milk), new Change.Put(Table.HINTS, Key.of("cart"), milk));

        write(new Change.Drop(Table.HINTS, Key.of("cart")));

        assertThat(read(Table.HINTS, "cart")).isEqualTo(new Storage.Lookup.Found(StoredRecord.ABSENT));
        assertThat(read(Table.RECORDS, "cart")).isEqualTo(new Storage.Lookup.Found(milk));
    }

    @Test
    void sizesAreThoseOfAllTables() {
        String size = "rocksdb.cur-size-all-mem-tables";
        long records = engine.property(size).orElseThrow();
        long all = engine.propertySum(size).orElseThrow();

        write(new Change.Put(Table.HINTS, Key.of("cart"), TestRecords.record(new byte[1 << 20])));

        assertThat(engine.property(size).orElseThrow() - records).isLessThan(1 << 20);
        assertThat(engine.propertySum(size).orElseThrow() - all).isGreaterThanOrEqualTo(1 << 20);
    }

    @Test
    void pagesOfAScanContainEachRecordOfTheSpanOnceAndInOrder() {
        MemoryTables expected = new MemoryTables();
        for (int i = 0; i < 500; i++) {
            Change put = new Change.Put(Table.RECORDS, Key.of("k" + i), TestRecords.record("v" + i));
            expected.apply(List.of(put));
            write(put);
        }

        for (Span span : List.of(
                Span.ALL,
                Span.of(0, 8),
                Span.of(5, 8),
                Span.of(7, 8),
                Span.of(3, 8).part(1, 4))) {
            List<Storage.Entry> scanned = new ArrayList<>();
            Key after = null;
            Storage.Scan.Page page;
            do {
                Key from = after;
                page = await(then -> shard.storage()
                        .scan(
                                Table.RECORDS,
                                span,
                                from,
                                new PageLimit(7, 1 << 20),
                                scan -> then.accept((Storage.Scan.Page) scan)));
                assertThat(page.entries()).hasSizeLessThanOrEqualTo(7);
                scanned.addAll(page.entries());
                after = scanned.isEmpty() ? null : scanned.getLast().key();
            } while (!page.isLast());

            assertThat(scanned)
                    .isNotEmpty()
                    .isEqualTo(expected.scan(Table.RECORDS, span, null, ALL_ON_ONE_PAGE)
                            .entries());
        }
    }

    @Test
    void partsOfASpanAreAdjacent() {
        for (Span whole : List.of(Span.ALL, Span.of(13, 16))) {
            Span before = whole.part(0, 8);
            assertThat(before.first()).isEqualTo(whole.first());
            for (int i = 1; i < 8; i++) {
                assertThat(whole.part(i, 8).first()).isEqualTo(before.last() + 1);
                before = whole.part(i, 8);
            }
            assertThat(before.last()).isEqualTo(whole.last());
        }
        for (int i = 0; i < 1000; i++) {
            Key key = Key.of("key" + i);
            assertThat(Span.of(key.partition(64), 64).contains(key)).isTrue();
        }
    }

    private void write(Change... batch) {
        TestShard.Write write = shard.new Write();
        shard.onLoop(() -> {
            shard.storage().write(List.of(batch), write);
            return true;
        });
        write.awaitSettled();
    }

    private Storage.Lookup read(Table table, String key) {
        return await(then -> shard.storage().read(table, Key.of(key), then));
    }

    private <T> T await(Consumer<Consumer<T>> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        shard.onLoop(() -> {
            question.accept(answer::complete);
            return true;
        });
        return TestShard.await(answer);
    }
}
