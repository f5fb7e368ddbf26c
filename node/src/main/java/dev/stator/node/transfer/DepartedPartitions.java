package dev.stator.node.transfer;

import dev.stator.node.message.DiskState;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.port.Timers;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The last step of a move: it drops the data of partitions that this node neither owns nor joins (PROTOCOL §3). {@link
 * Transfers} passes it each view and each settled ring, on the shard's loop:
 *
 * <ol>
 *   <li>The node must have settled a ring that says so.
 *   <li>Data is dropped at once if a move to this node was given up, if the node leaves, or if its disk fills up.
 *       Otherwise it stays for a day, for people who find that a plan was wrong. It answers no request meanwhile.
 *   <li>It stays while an owner is quarantined, whose disk may have gone back to a time before the move.
 *   <li>The decision is made in the same turn of the loop as the write. If a partition comes back, its old data is
 *       dropped before any is copied.
 * </ol>
 */
final class DepartedPartitions {
    private static final long IDLE_MILLIS = 1_000;
    private static final long NEXT_MILLIS = 5;
    private static final long AGAIN_MILLIS = 60_000;

    private static final Storage.PageLimit ANY = new Storage.PageLimit(1, 1);

    private final Clock clock;
    private final Timers timers;
    private final Storage storage;
    private final LocalRecords records;
    private final int shard;
    private final int shards;
    private final int partitions;
    private final long keptMillis;
    private final Map<Integer, Clock.Ticks> nextCheck = new HashMap<>(); // of partitions with data left
    private final Map<Integer, Integer> empty =
            new HashMap<>(); // by partition, the placement version at which nothing was
    private @Nullable ClusterView view;
    private @Nullable RingState settled;
    private boolean isAllDropped; // until the view or the settled ring changes

    /** @param keptMillis how long data is kept after its partition has moved away */
    DepartedPartitions(
            Clock clock,
            Timers timers,
            Storage storage,
            LocalRecords records,
            int shard,
            int shards,
            int partitions,
            long keptMillis) {
        this.clock = clock;
        this.timers = timers;
        this.storage = storage;
        this.records = records;
        this.shard = shard;
        this.shards = shards;
        this.partitions = partitions;
        this.keptMillis = keptMillis;
    }

    void start() {
        timers.nextPeriod(IDLE_MILLIS, this::next);
    }

    void viewChanged(ClusterView next) {
        view = next;
        isAllDropped = false;
    }

    void settled(RingState ring) {
        settled = ring;
        isAllDropped = false;
        nextCheck.clear();
    }

    /** Has this node given the partition up, by the newest ring and by the settled one? */
    private boolean isLeft(int partition) {
        return view != null && settled != null && !isWriter(view.ring(), partition) && !isWriter(settled, partition);
    }

    private boolean isWriter(RingState ring, int partition) {
        return view != null && ring.placement(partition).writers().contains(view.self());
    }

    private void next() {
        for (int partition = shard; !isAllDropped && partition < partitions; partition += shards) {
            Clock.Ticks due = nextCheck.get(partition);
            if (isLeft(partition)
                    && version(partition) != empty.getOrDefault(partition, 0)
                    && (due == null || !due.isAfter(clock.monotonic()))) {
                check(partition);
                return;
            }
        }
        isAllDropped = nextCheck.isEmpty();
        timers.nextPeriod(IDLE_MILLIS, this::next);
    }

    private int version(int partition) {
        return view == null ? 0 : view.ring().placement(partition).version();
    }

    private void check(int partition) {
        int version = version(partition);
        storage.scan(Table.RECORDS, Span.of(partition, partitions), null, ANY, scan -> {
            if (scan instanceof Storage.Scan.Page page && page.entries().isEmpty()) {
                empty.put(partition, version);
                timers.after(NEXT_MILLIS, this::next);
                return;
            }
            storage.readNote(PartitionNote.name(partition), note -> {
                if (note instanceof Storage.Note.Found found && isLeft(partition)) {
                    decide(partition, PartitionNote.read(found.value()));
                }
                timers.after(NEXT_MILLIS, this::next);
            });
        });
    }

    private void decide(int partition, PartitionNote note) {
        long now = clock.wall().millis();
        boolean isNoted = note.stage() == PartitionNote.Stage.LEFT;
        boolean isGivenUp = note.isOf(version(partition) - 1);
        boolean isDue = isHurried() || isNoted && now - note.since() >= keptMillis;
        if (isGivenUp || isDue && !isOwnerQuarantined(partition)) {
            nextCheck.remove(partition);
            records.drop(partition, List.of(PartitionNote.NONE.change(partition)), Storage.Progress.UNWATCHED);
            empty.put(partition, version(partition));
            return;
        }
        if (!isNoted) {
            storage.write(List.of(PartitionNote.left(now).change(partition)), Storage.Progress.UNWATCHED);
        }
        nextCheck.put(partition, clock.monotonic().plusMillis(Math.min(AGAIN_MILLIS, keptMillis)));
    }

    private boolean isOwnerQuarantined(int partition) {
        ClusterView now = view;
        return now != null
                && now.ring().placement(partition).owners().stream()
                        .anyMatch(owner -> now.disk(owner) == DiskState.IN_DOUBT);
    }

    private boolean isHurried() {
        return view != null
                && (view.disk(view.self()) != DiskState.OK
                        || view.ring()
                                .member(view.self())
                                .map(member -> member.state() != Member.State.ACTIVE)
                                .orElse(false));
    }
}
