package dev.stator.node.antientropy;

import dev.stator.node.port.BackgroundBudget;
import dev.stator.node.port.BackgroundPace;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.LeafCount;
import dev.stator.node.record.MerkleLeaves;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The background pass: it reads all records of a shard again and again, to check them against the Merkle trees and to
 * find keys to purge (PROTOCOL §5, FAILURES 8 and 53). {@link AntiEntropy} runs it on the shard's loop:
 *
 * <ol>
 *   <li>It scans one partition after the other, one page at a time, and counts the leaves: {@link LeafCount}.
 *   <li>A leaf that is not the sum of its records is corrected, counted and reported. This should never happen.
 *   <li>{@link DamageRepair} gets each record that is damaged, or whose bytes do not match their hash.
 *   <li>Unknown leaves are counted first. If a leaf cannot be scanned in {@value #FAILURES_MAX} attempts, its sum
 *       becomes unknown, so that its keys are compared with the other owners' one by one, and the pass continues behind
 *       it.
 *   <li>{@link Tombstones}, {@link ExpiredValues} and {@link ClockPruning} see each record, and need no scan of their
 *       own.
 *   <li>The node's budget and {@link PassPace} say when the next page is read. The pass also waits for {@link
 *       Tombstones}, so that it leaves no garbage to the next pass.
 *   <li>Where garbage hurries the pass, it reads only metadata, since such passes may follow each other all day. The
 *       first pass after a start, and then one pass a day, reads and checks all values.
 *   <li>It notes its place after each {@value #UNNOTED_BYTES_MAX} bytes, and goes on there after a restart. So a shard
 *       with less data writes nothing. Nor does a quarantined node, which gets no view.
 *   <li>The pause between two passes is {@value #PASS_PAUSE_MILLIS} ms, or less if tombstones grow old sooner or
 *       the disk fills up.
 * </ol>
 */
final class AntiEntropyPass {
    private static final int PAGE_ENTRIES_MAX = 1024;
    private static final long UNNOTED_BYTES_MAX = 32 << 20;

    private static final long PASS_PAUSE_MILLIS = 60_000;
    private static final long PAUSES_WHILE_SPACE_IS_SHORT = 5;
    private static final int FAILURES_MAX = 3;

    /** A range of leaves being counted. The leaves {@code next} to {@code last} are not settled yet. */
    private static final class Stretch {
        private final LeafCount count;
        private final int last;
        private int next;
        private @Nullable Key after;
        private double share; // of the partition, up to where it is read

        Stretch(LeafCount count, int first, int last) {
            this.count = count;
            this.next = first;
            this.last = last;
            this.share = (double) first / LeafId.PER_PARTITION;
        }
    }

    private final AntiEntropyContext context;
    private final MerkleLeaves leaves;
    private final Timers timers;
    private final Clock clock;
    private final BackgroundPace budget;
    private final PassPace pace;
    private final int shard;
    private final int shards;
    private final Consumer<Key> repair;
    private final Tombstones tombstones;
    private final ClockPruning clockPruning;
    private final ExpiredValues expired;
    private final long pausesBetweenPasses;
    private final long checkEveryMillis;
    private List<Integer> partitions = List.of();
    private boolean isStarted;
    private @Nullable Stretch stretch;
    private LeafId place = PassPosition.START.next(); // the pass goes on at the first own leaf from here on
    private Clock.Ticks begun;
    private Clock.Ticks checkBegun; // of the last pass that reads all values
    private boolean checksAll = true;
    private volatile long lastMillis; // written on the loop alone
    private long unnotedBytes;
    private boolean isNoted; // the note names a place in this pass
    private long rest; // pauses until the next pass
    private boolean isAfterUnknown;
    private int failures;
    private long leavesChanged;
    private volatile double share; // written on the loop alone

    AntiEntropyPass(
            AntiEntropyContext context,
            AntiEntropy.Settings settings,
            Consumer<Key> repair,
            Tombstones tombstones,
            ClockPruning clockPruning) {
        this.context = context;
        this.leaves = context.leaves();
        this.timers = context.ports().timers();
        this.clock = context.ports().clock();
        this.budget = context.ports().pace();
        this.pace = new PassPace(settings.shards());
        this.shard = settings.shard();
        this.shards = settings.shards();
        this.repair = repair;
        this.tombstones = tombstones;
        this.clockPruning = clockPruning;
        this.expired = new ExpiredValues(context);
        this.pausesBetweenPasses =
                Math.max(1, Math.min(PASS_PAUSE_MILLIS, settings.tombstoneMillis() / 2) / PassPace.PAUSE_MILLIS);
        this.checkEveryMillis = settings.tombstoneMillis() / 10;
        this.begun = clock.monotonic();
        this.checkBegun = begun;
    }

    /** Takes a changed view. The first one starts the passes. They skip partitions that this node does not own. */
    void viewChanged(ClusterView view) {
        List<Integer> own = new ArrayList<>();
        for (int partition = shard; partition < view.ring().partitions(); partition += shards) {
            if (view.ring().placement(partition).writers().contains(view.self())) {
                own.add(partition);
            }
        }
        partitions = own;
        expired.viewChanged(view);
        if (!isStarted) {
            isStarted = true;
            timers.after(PassPace.PAUSE_MILLIS, () -> PassPosition.read(context.storage(), shard, this::start));
        }
    }

    /** How often a pass has corrected a leaf or given it up. The other owners may differ then. */
    long leavesChanged() {
        return leavesChanged;
    }

    /** Any thread. */
    PassProgress progress() {
        Tombstones.Waiting waiting = tombstones.waiting();
        return new PassProgress(share, lastMillis, waiting.forOwners(), waiting.forSweep());
    }

    private void start(PassPosition noted) {
        place = noted.next();
        isNoted = !place.equals(PassPosition.START.next());
        begun = clock.monotonic().plusMillis(-noted.millis());
        lastMillis = noted.lastMillis();
        showProgress();
        resume();
    }

    private void pause() {
        timers.after(PassPace.idleMillis(budget.isBusy()), this::resume);
    }

    private void resume() {
        Stretch now = stretch;
        if (now != null) {
            scan(now);
            return;
        }
        Optional<LeafId> unknown = isAfterUnknown ? Optional.empty() : leaves.anyUnknown();
        isAfterUnknown = unknown.isPresent();
        int done = partitionsDone();
        if (unknown.isPresent()) {
            begin(unknown.get().partition(), unknown.get().leaf(), unknown.get().leaf());
        } else if (rest > 0) {
            rest = (expired.isSpaceShort() ? Math.min(rest, PAUSES_WHILE_SPACE_IS_SHORT) : rest) - 1;
            begun = clock.monotonic();
            pause();
        } else if (done < partitions.size()) {
            int partition = partitions.get(done);
            place = partition == place.partition() ? place : new LeafId(partition, 0);
            begin(partition, place.leaf(), LeafId.PER_PARTITION - 1);
        } else {
            endPass();
        }
    }

    private int partitionsDone() {
        int index = Collections.binarySearch(partitions, place.partition());
        return index >= 0 ? index : -index - 1;
    }

    /** The next pass waits for the batches of this one, since it would begin them again. */
    private void endPass() {
        lastMillis = begun.millisUntil(clock.monotonic());
        share = 1;
        place = PassPosition.START.next();
        if (isNoted) {
            new PassPosition(place, 0, lastMillis).write(context.storage(), shard);
        }
        isNoted = false;
        unnotedBytes = 0;
        checksAll = checkBegun.millisUntil(clock.monotonic()) >= checkEveryMillis;
        checkBegun = checksAll ? clock.monotonic() : checkBegun;
        pace.restart();
        rest = pausesBetweenPasses;
        tombstones.endPass(this::pause);
    }

    private void begin(int partition, int first, int last) {
        leaves.count(partition, first, context.records(), count -> {
            if (count.isPresent()) {
                stretch = new Stretch(count.get(), first, last);
                resume();
            } else {
                if (hasFailedTooOften()) {
                    leaves.giveUp(partition);
                    leavesChanged++;
                }
                pause();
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
        Storage.Wanted wanted = new Storage.Wanted(Optional.empty(), checksAll || !pace.isHurried());
        context.storage().scanRecords(span, wanted, now.after, budget.page(PAGE_ENTRIES_MAX), scan -> {
            if (scan instanceof Storage.Scan.Page page) {
                failures = 0;
                take(now, page);
            } else {
                tombstones.beginBatches();
                if (hasFailedTooOften()) {
                    giveUp(now, scan instanceof Storage.Scan.Failed failed ? failed.reason() : "unknown");
                }
                pause();
            }
        });
    }

    private void take(Stretch now, Storage.Scan.Page page) {
        long bytes = 0;
        long garbageBytes = 0;
        long expiredBytes = 0;
        for (Storage.Entry entry : page.entries()) {
            StoredRecord record =
                    entry.record() instanceof Storage.Lookup.Found found ? found.record() : StoredRecord.ABSENT;
            long size = MerkleLeaves.weight(record);
            bytes += record.state().isWhole() ? size : BackgroundBudget.RECORD_BYTES_MIN;
            if (isExpired(entry)) {
                expiredBytes += size;
            } else if (check(entry)) {
                garbageBytes += size;
            }
            now.after = entry.key();
        }
        double before = now.share;
        count(now, page);
        notePlace(bytes);
        pace.read(
                bytes,
                expiredBytes + (tombstones.isBlocked() ? 0 : garbageBytes),
                (now.share - before) / Math.max(1, partitions.size()));
        long budgetBytes = pace.budgetBytes(bytes, garbageBytes, leaves.futureGarbageBytes());
        long pauseMillis = pace.pauseMillis(page.isLast(), budget.isBusy());
        if (pauseMillis > 0 || page.isLast()) {
            tombstones.beginBatches();
        }
        Runnable next =
                () -> expired.deleteFound(() -> timers.after(pauseMillis, () -> tombstones.whenRoom(this::resume)));
        if (budgetBytes > 0) {
            budget.next(0, budgetBytes, next);
        } else {
            next.run();
        }
    }

    private boolean isExpired(Storage.Entry entry) {
        return entry.record() instanceof Storage.Lookup.Found found && expired.check(entry.key(), found.record());
    }

    /** Returns whether the record is garbage that is due for a step towards its purge. */
    private boolean check(Storage.Entry entry) {
        if (entry.record() instanceof Storage.Lookup.Found found) {
            StoredRecord record = found.record();
            clockPruning.check(entry.key(), record);
            if (!record.state().isIntact()) {
                heal(entry.key());
            }
            if (withoutOldAttempts(entry.key(), record) != record) {
                dropOldAttempts(entry.key());
            }
            return tombstones.check(entry.key(), record);
        }
        if (entry.isDamaged()) {
            heal(entry.key());
        }
        return false;
    }

    /** An attempt of a replaced write must not keep an old record from being purged (PROTOCOL rule 12). */
    private StoredRecord withoutOldAttempts(Key key, StoredRecord record) {
        KeyState shown = record.state().withoutReplacedAttempts();
        return shown != record.state() && context.ages().isOld(key, shown) ? record.withState(shown) : record;
    }

    /** Other owners follow by anti-entropy. */
    private void dropOldAttempts(Key key) {
        Consumer<StoredRecord> drop = record -> {
            StoredRecord next = withoutOldAttempts(key, record);
            if (next != record) {
                context.records().write(key, next, false, Storage.Progress.UNWATCHED);
            }
        };
        context.records().takeWhole(key, RecordReader.of(drop, () -> {}));
    }

    private void heal(Key key) {
        context.telemetry().count(Telemetry.Counter.CORRUPT);
        repair.accept(key);
    }

    private void count(Stretch now, Storage.Scan.Page page) {
        now.count.add(page);
        Key reached = page.isLast() ? null : now.after;
        int end = reached == null
                ? now.last + 1
                : LeafId.of(reached, context.partitions()).leaf();
        now.share = reached == null
                ? (double) end / LeafId.PER_PARTITION
                : Span.of(now.count.partition(), context.partitions()).shareUpTo(reached);
        while (now.next < end) {
            settle(now);
            advance(now);
        }
        if (page.isLast()) {
            end(now);
        }
    }

    /** A count of one unknown leaf moves the pass only if it happens to be at its place. */
    private void advance(Stretch now) {
        int partition = now.count.partition();
        boolean isAtPlace = rest == 0 && place.equals(new LeafId(partition, now.next));
        now.next++;
        if (isAtPlace) {
            place = now.next < LeafId.PER_PARTITION ? new LeafId(partition, now.next) : new LeafId(partition + 1, 0);
        }
    }

    private void notePlace(long bytes) {
        if (rest > 0) {
            return;
        }
        showProgress();
        unnotedBytes += bytes;
        if (unnotedBytes >= UNNOTED_BYTES_MAX) {
            unnotedBytes = 0;
            isNoted = true;
            new PassPosition(place, begun.millisUntil(clock.monotonic()), lastMillis).write(context.storage(), shard);
        }
    }

    private void showProgress() {
        double done = partitionsDone() + (double) place.leaf() / LeafId.PER_PARTITION;
        share = Math.min(1, done / Math.max(1, partitions.size()));
    }

    private void settle(Stretch now) {
        MerkleLeaves.Finding finding = leaves.settle(now.count, now.next);
        if (finding == MerkleLeaves.Finding.COUNTED) {
            context.telemetry().count(Telemetry.Counter.LEAF_COUNTED);
            leavesChanged++;
        } else if (finding == MerkleLeaves.Finding.WRONG) {
            context.telemetry().count(Telemetry.Counter.LEAF_REBUILT);
            leavesChanged++;
            context.telemetry()
                    .warn("a Merkle tree leaf did not match its records and was rebuilt; partition="
                            + now.count.partition() + " leaf=" + now.next);
        }
    }

    /** The leaf cannot be scanned. The next count begins behind it. */
    private void giveUp(Stretch now, String reason) {
        LeafId leaf = new LeafId(now.count.partition(), now.next);
        context.telemetry().warn("the records of a Merkle tree leaf cannot be listed; " + leaf + " reason=" + reason);
        leaves.giveUp(leaf);
        leavesChanged++;
        advance(now);
        end(now);
    }

    private void end(Stretch now) {
        leaves.end(now.count);
        stretch = null;
    }
}
