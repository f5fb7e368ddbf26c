package dev.stator.node.record;

import dev.stator.node.port.BackgroundBudget;
import dev.stator.node.port.Change;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.Storage;
import dev.stator.node.version.AgeLimits;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leaves of a shard's Merkle trees, each the sum of its records' hashes (PROTOCOL §5). {@link Records} updates them
 * on the shard's loop with every write, so they include writes that are not applied yet:
 *
 * <ol>
 *   <li>The sums of a partition are read from disk before its first write. Until then, takers of its keys wait.
 *   <li>Each write subtracts what the old record added, adds the new record, and puts the sum into its own batch.
 *       Batches of a shard are applied in order. So after any crash the sums on disk fit the records on disk, and no
 *       restart needs a scan.
 *   <li>If a damaged record is overwritten, its share of the sum is unknown. Its leaf is {@link LeafSum#UNKNOWN} until
 *       it is counted again ({@link LeafCount}), as all leaves are from time to time.
 *   <li>Memory holds at most {@value #PARTITIONS_MAX} partitions. A partition with writes that are not applied yet
 *       stays.
 * </ol>
 */
public final class MerkleLeaves implements RecordCompanion {
    private static final int PARTITIONS_MAX = 4096; // of 2 KiB each
    private static final AgeLimits SOME_DAY = new AgeLimits(Long.MAX_VALUE, Long.MAX_VALUE);

    private static final class Sums {
        private final long[] bits = new long[2 * LeafId.PER_PARTITION];
        private int unapplied;
        private boolean isUsed;

        Map<Integer, LeafSum> notZero() {
            Map<Integer, LeafSum> sums = new TreeMap<>();
            for (int leaf = 0; leaf < LeafId.PER_PARTITION; leaf++) {
                if ((bits[2 * leaf] | bits[2 * leaf + 1]) != 0) {
                    sums.put(leaf, get(leaf));
                }
            }
            return sums;
        }

        LeafSum get(int leaf) {
            return new LeafSum(bits[2 * leaf], bits[2 * leaf + 1]);
        }

        void set(int leaf, LeafSum sum) {
            bits[2 * leaf] = sum.high();
            bits[2 * leaf + 1] = sum.low();
        }
    }

    private record Waiting(Runnable then, Consumer<String> failed) {}

    private final Storage storage;
    private final int partitions;
    private final int shards;
    private final int partitionsMax;
    private final @Nullable Sums[] known; // by slot of the partition: each write looks here several times
    private int knownCount;
    private int hand; // where the search for a partition to drop from memory begins
    private final Map<Integer, List<Waiting>> loading = new HashMap<>();
    private final List<Integer> dropping = new ArrayList<>(0); // a scan may still find their records
    private long drops; // sums read before the last drop may be outdated
    private final Set<LeafId> unknown = new LinkedHashSet<>();
    private @Nullable LeafCount counting;
    private long futureGarbageBytes;

    /**
     * @param partitions of the store: Q
     * @param shards of the node; partition p belongs to shard p mod {@code shards}
     */
    public MerkleLeaves(Storage storage, int partitions, int shards) {
        this(storage, partitions, shards, PARTITIONS_MAX);
    }

    MerkleLeaves(Storage storage, int partitions, int shards, int partitionsMax) {
        this.storage = storage;
        this.partitions = partitions;
        this.shards = shards;
        this.partitionsMax = partitionsMax;
        this.known = new Sums[slot(partitions - 1) + 1];
    }

    private int slot(int partition) {
        return partition / shards;
    }

    @Override
    public boolean isReady(Key key) {
        return known[slot(key.partition(partitions))] != null;
    }

    @Override
    public void prepare(Key key, Runnable then, Consumer<String> failed) {
        prepare(key.partition(partitions), then, failed);
    }

    private void prepare(int partition, Runnable then, Consumer<String> failed) {
        List<Waiting> others = loading.get(partition);
        if (others != null) {
            others.add(new Waiting(then, failed));
            return;
        }
        List<Waiting> all = new ArrayList<>(List.of(new Waiting(then, failed)));
        loading.put(partition, all);
        load(partition, all);
    }

    private void load(int partition, List<Waiting> all) {
        long begun = drops;
        storage.readLeaves(partition, read -> {
            if (begun != drops && known[slot(partition)] == null) {
                load(partition, all);
                return;
            }
            loading.remove(partition);
            if (read instanceof Storage.Leaves.Found found) {
                if (known[slot(partition)] == null) {
                    keep(partition, found.sums());
                }
                all.forEach(waiting -> waiting.then().run());
            } else if (read instanceof Storage.Leaves.Failed failure) {
                String reason = "the leaves of partition " + partition + ": " + failure.reason();
                all.forEach(waiting -> waiting.failed().accept(reason));
            } else {
                throw new IllegalStateException("not an answer: " + read);
            }
        });
    }

    private void keep(int partition, Map<Integer, LeafSum> onDisk) {
        Sums sums = new Sums();
        onDisk.forEach((leaf, sum) -> {
            sums.set(leaf, sum);
            if (sum.isUnknown()) {
                unknown.add(new LeafId(partition, leaf));
            }
        });
        known[slot(partition)] = sums;
        knownCount++;
        for (int looked = 0; knownCount > partitionsMax && looked < 2 * known.length; looked++) {
            hand = (hand + 1) % known.length;
            Sums next = known[hand];
            if (next == null || next == sums || next.unapplied > 0) {
                continue;
            }
            if (next.isUsed) { // since the last search
                next.isUsed = false;
            } else {
                known[hand] = null;
                knownCount--;
            }
        }
    }

    /**
     * The sums of all applied records, from memory if possible. {@code then} runs inside the call or later on the loop.
     */
    public void read(int partition, Consumer<Storage.Leaves> then) {
        Sums sums = known[slot(partition)];
        if (sums != null && sums.unapplied == 0) {
            then.accept(new Storage.Leaves.Found(sums.notZero()));
        } else {
            storage.readLeaves(partition, then);
        }
    }

    @Override
    public void replaced(Key key, StoredRecord before, StoredRecord after, List<Change> batch) {
        LeafId leaf = LeafId.of(key, partitions);
        LeafSum gone = LeafSum.of(key, before);
        LeafSum come = LeafSum.of(key, after);
        Sums sums = sums(leaf.partition());
        LeafSum old = sums.get(leaf.leaf());
        if (counting != null) {
            counting.replaced(leaf, key, gone, come);
        }
        if (!come.equals(gone) && !come.equals(LeafSum.ZERO) && after.state().isOld(SOME_DAY)) {
            futureGarbageBytes += weight(after);
        }
        if (gone.equals(come) || old.isUnknown()) {
            sums.unapplied++;
        } else {
            put(leaf, old.minus(gone).plus(come), batch);
        }
    }

    /** The {@link #weight} of all tombstones and values with a TTL that have entered the trees since the start. */
    public long futureGarbageBytes() {
        return futureGarbageBytes;
    }

    /** The bytes for which a record counts in background work. */
    public static long weight(StoredRecord record) {
        return BackgroundBudget.cost(1, record.state().valueSize());
    }

    @Override
    public void overwritten(Key key, StoredRecord after, List<Change> batch) {
        LeafId leaf = LeafId.of(key, partitions);
        if (counting != null) {
            counting.overwritten(leaf);
        }
        unknown.add(leaf);
        put(leaf, LeafSum.UNKNOWN, batch);
    }

    private void put(LeafId leaf, LeafSum sum, List<Change> batch) {
        Sums sums = sums(leaf.partition());
        sums.unapplied++;
        sums.isUsed = true;
        sums.set(leaf.leaf(), sum);
        batch.add(new Change.PutLeaf(leaf, sum));
    }

    @Override
    public void dropped(int partition) {
        drops++;
        dropping.add(partition);
        unknown.removeIf(leaf -> leaf.partition() == partition);
        if (counting != null && counting.partition() == partition) {
            counting.dropped();
        }
        if (known[slot(partition)] == null) {
            keep(partition, Map.of());
        }
        Sums sums = sums(partition);
        Arrays.fill(sums.bits, 0);
        sums.unapplied++;
    }

    @Override
    public void dropApplied(int partition) {
        dropping.remove(/* element */ (Integer) partition);
        applied(partition);
    }

    @Override
    public void applied(Key key) {
        applied(key.partition(partitions));
    }

    private void applied(int partition) {
        sums(partition).unapplied--;
    }

    /**
     * Begins to count a partition's leaves. One count runs at a time. {@code then} gets nothing if the sums cannot be
     * read.
     *
     * @param from the first leaf to count
     * @param records whose writes this table sees
     */
    public void count(int partition, int from, Records records, Consumer<Optional<LeafCount>> then) {
        if (dropping.contains(partition)) {
            then.accept(Optional.empty());
            return;
        }
        if (known[slot(partition)] == null) {
            prepare(partition, () -> count(partition, from, records, then), reason -> then.accept(Optional.empty()));
            return;
        }
        LeafCount count = new LeafCount(partitions, partition, from, records);
        counting = count;
        then.accept(Optional.of(count));
    }

    public enum Finding {
        RIGHT,
        COUNTED,
        /** The sum did not fit the records, and has been corrected. */
        WRONG,
        /** The count gives no result this time. */
        UNCLEAR
    }

    /** Takes the count's result for a leaf whose keys are all counted. */
    public Finding settle(LeafCount count, int leaf) {
        Optional<LeafSum> counted = count.sum(leaf);
        LeafId id = new LeafId(count.partition(), leaf);
        if (counted.isEmpty() || known[slot(id.partition())] == null) {
            return Finding.UNCLEAR;
        }
        LeafSum before = sums(id.partition()).get(leaf);
        unknown.remove(id);
        if (before.equals(counted.get())) {
            return Finding.RIGHT;
        }
        write(List.of(id), counted.get());
        return before.isUnknown() ? Finding.COUNTED : Finding.WRONG;
    }

    /**
     * The keys of this leaf cannot be counted. Its sum stays unknown, and differs from all other owners', until they
     * can.
     */
    public void giveUp(LeafId leaf) {
        if (known[slot(leaf.partition())] != null && unknown.add(leaf)) {
            write(List.of(leaf), LeafSum.UNKNOWN);
        }
    }

    /** The sums of this partition cannot be read. All of its leaves must be counted again. */
    public void giveUp(int partition) {
        if (known[slot(partition)] == null && !loading.containsKey(partition)) {
            keep(partition, Map.of());
            List<LeafId> all = new ArrayList<>();
            for (int leaf = 0; leaf < LeafId.PER_PARTITION; leaf++) {
                all.add(new LeafId(partition, leaf));
            }
            unknown.addAll(all);
            write(all, LeafSum.UNKNOWN);
        }
    }

    public void end(LeafCount count) {
        if (counting == count) {
            counting = null;
        }
    }

    public Optional<LeafId> anyUnknown() {
        return unknown.stream().findFirst();
    }

    private void write(List<LeafId> leaves, LeafSum sum) {
        List<Change> batch = new ArrayList<>(leaves.size());
        leaves.forEach(leaf -> put(leaf, sum, batch));
        storage.write(batch, new Storage.Progress() {
            @Override
            public void applied() {
                leaves.forEach(leaf -> MerkleLeaves.this.applied(leaf.partition()));
            }

            @Override
            public void durable() {}

            @Override
            public void failed(String reason) {} // all later writes fail too, and the node restarts
        });
    }

    private Sums sums(int partition) {
        Sums sums = known[slot(partition)];
        if (sums == null) {
            throw new IllegalStateException("the leaves of partition " + partition + " were not read before a write");
        }
        return sums;
    }
}
