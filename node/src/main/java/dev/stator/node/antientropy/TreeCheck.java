package dev.stator.node.antientropy;

import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.LeafCount;
import dev.stator.node.record.LeafTable;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads all records of this shard again and again, slowly (PROTOCOL §5, FAILURES 8 and 53):
 *
 * <ol>
 *   <li>It scans one partition after the other, one page at a time, and counts the leaves: {@link LeafCount}.
 *   <li>A leaf that is not the sum of its records is corrected, counted and reported. This should never happen.
 *   <li>{@link Healing} gets each record that is damaged, or whose bytes do not match their hash.
 *   <li>Unknown leaves are counted first. If a leaf cannot be scanned in {@value #FAILURES_MAX} attempts, its sum
 *       becomes unknown, so that its keys are compared with the other owners' one by one, and the pass continues behind
 *       it.
 *   <li>{@link Tombstones} and {@link ClockPruning} see each record, and need no scan of their own.
 *   <li>The pause between two passes is {@value #PASS_PAUSE_MILLIS} ms, or less if tombstones grow old sooner.
 * </ol>
 *
 * One loop.
 */
final class TreeCheck {
    private static final Storage.PageLimit PAGE = new Storage.PageLimit(1024, 1 << 20);
    private static final long PAUSE_MILLIS = 1_000;
    private static final int BUSY_FACTOR = 8;
    private static final long PASS_PAUSE_MILLIS = 60_000;
    private static final int FAILURES_MAX = 3;

    /** A range of leaves being counted. The leaves {@code next} to {@code last} are not settled yet. */
    private static final class Stretch {
        private final LeafCount count;
        private final int last;
        private int next;
        private @Nullable Key after;

        Stretch(LeafCount count, int first, int last) {
            this.count = count;
            this.next = first;
            this.last = last;
        }
    }

    private final TreeContext context;
    private final LeafTable leaves;
    private final Timers timers;

    private final Consumer<Key> healing;
    private final Tombstones tombstones;
    private final ClockPruning clockPruning;
    private final long pausesBetweenPasses;
    private List<Integer> partitions = List.of();
    private boolean isStarted;
    private @Nullable Stretch stretch;
    private int at; // the pass's place among the partitions
    private int from; // the pass's first leaf in that partition
    private long rest; // pauses until the next pass
    private boolean isAfterUnknown;
    private int failures;
    private long leavesChanged;

    TreeCheck(
            TreeContext context,
            LeafTable leaves,
            Timers timers,
            Consumer<Key> healing,
            Tombstones tombstones,
            ClockPruning clockPruning,
            long tombstoneMillis) {
        this.context = context;
        this.tombstones = tombstones;
        this.clockPruning = clockPruning;
        this.pausesBetweenPasses = Math.max(1, Math.min(PASS_PAUSE_MILLIS, tombstoneMillis / 2) / PAUSE_MILLIS);
        this.leaves = leaves;
        this.timers = timers;

        this.healing = healing;
    }

    /** Takes a changed view. The first one starts the passes. They skip partitions that this node does not own. */
    void viewChanged(ClusterView view, int shard, int shards) {
        List<Integer> own = new ArrayList<>();
        for (int partition = shard; partition < view.ring().partitions(); partition += shards) {
            if (view.ring().placement(partition).writers().contains(view.self())) {
                own.add(partition);
            }
        }
        partitions = own;
        if (!isStarted) {
            isStarted = true;
            pause(PAUSE_MILLIS);
        }
    }

    /** How often a pass has corrected a leaf or given it up. The other owners may differ then. */
    long leavesChanged() {
        return leavesChanged;
    }

    private void pause(long millis) {
        timers.after(context.ports().pace().isBusy() ? BUSY_FACTOR * millis : millis, this::resume);
    }

    private void resume() {
        Stretch now = stretch;
        if (now != null) {
            scan(now);
            return;
        }
        Optional<LeafId> unknown = isAfterUnknown ? Optional.empty() : leaves.anyUnknown();
        isAfterUnknown = unknown.isPresent();
        if (unknown.isPresent()) {
            begin(unknown.get().partition(), unknown.get().leaf(), unknown.get().leaf());
        } else if (at < partitions.size()) {
            begin(partitions.get(at), from, LeafId.PER_PARTITION - 1);
        } else {
            if (rest == 0) {
                tombstones.endPass();
            }
            rest = rest > 0 ? rest - 1 : pausesBetweenPasses;
            at = rest > 0 ? at : 0;
            pause(PAUSE_MILLIS);
        }
    }

    private void begin(int partition, int first, int last) {
        leaves.count(partition, first, context.records(), count -> {
            if (count.isPresent()) {
                Stretch begun = new Stretch(count.get(), first, last);
                stretch = begun;
                scan(begun);
            } else {
                if (hasFailedTooOften()) {
                    leaves.giveUp(partition);
                    leavesChanged++;
                }
                pause(PAUSE_MILLIS);
            }
        });
    }

    private boolean hasFailedTooOften() {
        failures++;
        boolean isTooOften = failures >= FAILURES_MAX;
        failures = isTooOften ? 0 : failures;
        return isTooOften;
    }

    private void scan(Stretch now) {
        int partition = now.count.partition();
        Span span = new Span(
                new LeafId(partition, now.next).span(context.partitions()).first(),
                new LeafId(partition, now.last).span(context.partitions()).last());
        now.count.beginPage();
        context.storage().scan(Table.RECORDS, span, now.after, PAGE, scan -> {
            if (scan instanceof Storage.Scan.Page page) {
                failures = 0;
                count(now, page);
            } else if (hasFailedTooOften()) {
                giveUp(now);
            }
            pause(PAUSE_MILLIS);
        });
    }

    private void count(Stretch now, Storage.Scan.Page page) {
        now.count.add(page);
        int reached = now.next;
        for (Storage.Entry entry : page.entries()) {
            reached = LeafId.of(entry.key(), context.partitions()).leaf();
            now.after = entry.key();
            if (entry.record() instanceof Storage.Lookup.Found found) {
                tombstones.check(entry.key(), found.record());
                clockPruning.check(entry.key(), found.record());
                if (!found.record().state().isIntact()) {
                    context.telemetry().count(Telemetry.Counter.CORRUPT);
                    healing.accept(entry.key());
                }
            } else {
                if (entry.record() instanceof Storage.Lookup.Failed failed && failed.isDamaged()) {
                    context.telemetry().count(Telemetry.Counter.CORRUPT);
                    healing.accept(entry.key());
                }
            }
        }
        tombstones.endPage(now.count.partition());
        int end = page.isLast() ? now.last + 1 : reached;
        for (; now.next < end; now.next++) {
            settle(now);
        }
        if (page.isLast()) {
            end(now);
        }
    }

    private void settle(Stretch now) {
        LeafTable.Finding finding = leaves.settle(now.count, now.next);
        if (finding == LeafTable.Finding.COUNTED) {
            context.telemetry().count(Telemetry.Counter.LEAF_COUNTED);
            leavesChanged++;
        } else if (finding == LeafTable.Finding.WRONG) {
            context.telemetry().count(Telemetry.Counter.LEAF_REBUILT);
            leavesChanged++;
            context.telemetry()
                    .warn("a leaf was not the sum of its records, and is now; partition=" + now.count.partition()
                            + " leaf=" + now.next);
        }
    }

    /** The leaf cannot be scanned. The next count begins behind it. */
    private void giveUp(Stretch now) {
        LeafId leaf = new LeafId(now.count.partition(), now.next);
        context.telemetry().warn("the records of a leaf cannot be listed; " + leaf);
        leaves.giveUp(leaf);
        leavesChanged++;
        now.next++;
        end(now);
    }

    private void end(Stretch now) {
        leaves.end(now.count);
        stretch = null;
        boolean isOfThePass = now.last == LeafId.PER_PARTITION - 1
                && at < partitions.size()
                && partitions.get(at) == now.count.partition();
        if (isOfThePass) {
            from = now.next <= now.last ? now.next : 0;
            at += from == 0 ? 1 : 0;
        }
    }
}
