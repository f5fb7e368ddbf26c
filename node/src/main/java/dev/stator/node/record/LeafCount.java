package dev.stator.node.record;

import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.Storage;
import dev.stator.node.version.LeafSum;
import dev.stator.ring.Key;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts the leaves of a partition by its records on disk, while writes go on:
 *
 * <ol>
 *   <li>It adds up what a scan finds, page by page.
 *   <li>A write of a key that is counted already changes the count as it changes the leaf.
 *   <li>A key whose write is under way while a page is read may appear there with its old or its new state, or not at
 *       all. The state written last counts for it. So the sum is of the same moment as the sum of {@link MerkleLeaves}.
 *   <li>Other writes need no memory, since a later page shows them.
 * </ol>
 *
 * If a leaf has an unreadable record, or had one that was overwritten, the count gives no result for it.
 */
public final class LeafCount {
    /** If more keys than this are written while one page is read, their leaves get no result. */
    private static final int WRITTEN_MAX = 10_000;

    private final int partitions;
    private final int partition;
    private final int from;
    private final Records records;
    private final LeafSum[] counted = new LeafSum[LeafId.PER_PARTITION];
    private final Map<Key, LeafSum> written = new HashMap<>();
    private final Set<Integer> spoiled = new HashSet<>();
    private @Nullable Key reached;
    private boolean isReading;

    LeafCount(int partitions, int partition, int from, Records records) {
        this.partitions = partitions;
        this.partition = partition;
        this.from = from;
        this.records = records;
        Arrays.fill(counted, LeafSum.ZERO);
    }

    public int partition() {
        return partition;
    }

    /** The scan of the next page begins now. It replaces a scan that has failed. */
    public void beginPage() {
        written.clear();
        isReading = true;
        records.eachPending((key, newest) -> {
            LeafId leaf = LeafId.of(key, partitions);
            if (isOwn(leaf) && !isCounted(key)) {
                remember(leaf, key, LeafSum.of(key, newest));
            }
        });
    }

    /** Counts the page whose scan began with {@link #beginPage}. */
    public void add(Storage.Scan.Page page) {
        for (Storage.Entry entry : page.entries()) {
            Key key = entry.key();
            reached = key;
            if (written.containsKey(key)) {
                continue;
            }
            if (entry.record() instanceof Storage.Lookup.Found found) {
                add(key, LeafSum.of(key, found.record()));
            } else {
                spoiled.add(LeafId.of(key, partitions).leaf());
            }
        }
        written.forEach((key, sum) -> {
            if (page.isLast() || isCounted(key)) {
                add(key, sum);
            }
        });
        written.clear();
        isReading = false;
    }

    private void add(Key key, LeafSum sum) {
        int leaf = LeafId.of(key, partitions).leaf();
        counted[leaf] = counted[leaf].plus(sum);
    }

    void replaced(LeafId leaf, Key key, LeafSum before, LeafSum after) {
        if (!isOwn(leaf)) {
            return;
        }
        if (isCounted(key)) {
            add(key, after.minus(before));
        } else if (isReading) {
            remember(leaf, key, after);
        }
    }

    private boolean isOwn(LeafId leaf) {
        return leaf.partition() == partition && leaf.leaf() >= from;
    }

    private boolean isCounted(Key key) {
        return reached != null && Storage.SCAN_ORDER.compare(key, reached) <= 0;
    }

    private void remember(LeafId leaf, Key key, LeafSum sum) {
        if (written.size() < WRITTEN_MAX || written.containsKey(key)) {
            written.put(key, sum);
        } else {
            spoiled.add(leaf.leaf());
        }
    }

    void overwritten(LeafId leaf) {
        if (leaf.partition() == partition) {
            spoiled.add(leaf.leaf());
        }
    }

    /** All records of the partition are gone, but the scan may still have found them. */
    void dropped() {
        for (int leaf = 0; leaf < LeafId.PER_PARTITION; leaf++) {
            spoiled.add(leaf);
        }
    }

    /** The leaf's sum once all its keys are counted; empty if it is unclear. */
    Optional<LeafSum> sum(int leaf) {
        if (leaf < from || spoiled.contains(leaf)) {
            return Optional.empty();
        }
        return Optional.of(counted[leaf]);
    }
}
