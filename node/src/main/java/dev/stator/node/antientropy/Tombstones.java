package dev.stator.node.antientropy;

import dev.stator.node.message.Fence;
import dev.stator.node.message.MerkleRequest.CompareTombstones;
import dev.stator.node.message.MerkleRequest.KeySum;
import dev.stator.node.message.Message;
import dev.stator.node.message.PurgeStep;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.AgeLimits;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.SweepSeen;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Purges the old tombstones of one shard, once it is proven that no node holds an older value (PROTOCOL rule 14).
 * {@link AntiEntropyPass} shows it each record, and {@link PurgeDecision} chooses the record's next step:
 *
 * <ol>
 *   <li>Old tombstones are marked, and leave the Merkle tree with that write.
 *   <li>All other owners are asked whether they hold the same old tombstones, or lack the key. If they say so twice,
 *       {@value #QUIET_MILLIS} ms apart, so that no earlier message is still on its way, the largest sweep number among
 *       the owners is noted beside the record. So the proof needs no memory that a restart could lose.
 *   <li>Once every member has drained the second number after that, the owners are asked once more, and the key is
 *       dropped.
 *   <li>An owner with another record is repaired, key by key: old tombstones are in no tree, so no other comparison
 *       would find the difference.
 *   <li>Each owner purges its own record. An owner that has purged the key already answers that it lacks it.
 * </ol>
 *
 * In a linked store a round of {@link LinkedOwners} takes the place of the first two steps.
 *
 * <p>Keys go in batches. Few batches read or ask at a time, and many wait for their second question. The pass waits
 * while there is no room for another batch. It does not wait while batches fail: the next pass finds their keys again.
 */
final class Tombstones {
    /** The pause between the two questions. No message that was under way before it remains (PROTOCOL rule 15). */
    private static final long QUIET_MILLIS = Message.AGE_MILLIS_MAX;

    /** The heap of a node for keys in batches. Keys of 30 bytes fill it at 10,000 agreements a second. */
    private static final long NODE_BYTES_MAX = 16 << 20;

    private static final long SHARD_BYTES_MIN = 1 << 20;
    private static final int PER_KEY_BYTES = 128;

    /** How many batches of a node, and of a shard, read or ask at a time. Each shard has one at least. */
    private static final int NODE_STEPS_MAX = 16;

    private static final int SHARD_STEPS_MAX = 4;
    private static final int REPAIRS_MAX = 1_000;

    private record Difference(Fence fence, DiskId owner, Key key) {}

    private record Waiter(BooleanSupplier mayGoOn, Runnable then) {}

    /**
     * How many keys with old tombstones a pass has found that wait for the owners' agreement, or for members to drain.
     */
    record Waiting(long forOwners, long forSweep) {}

    private final AntiEntropyContext context;
    private final Timers timers;
    private final BoundedJobs steps;
    private final long bytesMax;
    private final List<KeySum> toAgree = new ArrayList<>();
    private final List<KeySum> toPurge = new ArrayList<>();
    private final Set<Difference> toRepair = new LinkedHashSet<>();
    private boolean isRepairing;
    private @Nullable ClusterView view;
    private SweepSeen sweep = SweepSeen.NONE;
    private long bytes; // of the keys of all batches
    private boolean isBlocked;
    private @Nullable Waiter pass;
    private long forOwners;
    private long forSweep;
    private volatile Waiting waiting = new Waiting(0, 0); // written on the loop alone
    private volatile long sweepWanted; // written on the loop alone

    Tombstones(AntiEntropyContext context, Timers timers, int shards) {
        this.context = context;
        this.timers = timers;
        this.steps = new BoundedJobs(Math.max(1, Math.min(SHARD_STEPS_MAX, NODE_STEPS_MAX / shards)));
        this.bytesMax = Math.max(SHARD_BYTES_MIN, NODE_BYTES_MAX / shards);
    }

    void viewChanged(ClusterView newView) {
        view = newView;
    }

    void sweepChanged(SweepSeen newSweep) {
        sweep = newSweep;
    }

    /** The counts of the last pass. Any thread. */
    Waiting waiting() {
        return waiting;
    }

    /** Any thread. */
    long sweepWanted() {
        return sweepWanted;
    }

    /**
     * The pass has found this record. All records since {@link #beginBatches} are of one partition.
     *
     * @return whether the record is due for a step towards its purge
     */
    boolean check(Key key, StoredRecord record) {
        ClusterView now = view;
        if (now == null) {
            return false;
        }
        PurgeDecision decision = decide(key, record, now.placementOf(key));
        if (decision == PurgeDecision.KEEP) {
            return false;
        }
        if (decision == PurgeDecision.WAIT) {
            forSweep++;
            wantSweeps(record);
            return false;
        }
        KeySum sum = new KeySum(key, LeafSum.of(key, record.state()));
        if (decision == PurgeDecision.PURGE) {
            toPurge.add(sum);
        } else {
            forOwners++;
            toAgree.add(sum);
        }
        if (toPurge.size() == CompareTombstones.KEYS_MAX) {
            begin(toPurge, Batch::purge);
        } else if (toAgree.size() == CompareTombstones.KEYS_MAX) {
            begin(toAgree, Batch::agree);
        }
        return true;
    }

    /**
     * A store may be linked while only some owners have marked an expired value. A round then marks it on all owners,
     * and the purge still waits for the day of a linked store.
     */
    private PurgeDecision decide(Key key, StoredRecord record, Placement placement) {
        boolean needsRound = context.linked().linkSet() != 0
                && record.mark() instanceof Mark.OldTombstones old
                && old.placementVersion() != placement.version();
        AgeLimits limits =
                needsRound ? context.horizon().earlyLimits() : context.ages().limits(key, record.state());
        return PurgeDecision.of(record, placement, limits, sweep.drained());
    }

    private void wantSweeps(StoredRecord record) {
        if (record.state().hasValues() && record.mark() instanceof Mark.OldTombstones old) {
            sweepWanted = Math.max(sweepWanted, PurgeDecision.sweepNeeded(old));
        }
    }

    /** Begins the batches that are not full. */
    void beginBatches() {
        begin(toAgree, Batch::agree);
        begin(toPurge, Batch::purge);
    }

    /** Has the last batch ended without any key that all owners agree on? Then haste is of no use. */
    boolean isBlocked() {
        return isBlocked;
    }

    /** Runs {@code then} once the pass may read its next page: inside the call if it may. */
    void whenRoom(Runnable then) {
        pass = new Waiter(() -> isBlocked || hasRoom(), then);
        wakePass();
    }

    /** Runs {@code then} once all batches have ended. */
    void endPass(Runnable then) {
        waiting = new Waiting(forOwners, forSweep);
        forOwners = 0;
        forSweep = 0;
        pass = new Waiter(() -> bytes == 0, then);
        wakePass();
    }

    private boolean hasRoom() {
        return bytes < bytesMax && !steps.isAnyWaiting();
    }

    private void wakePass() {
        Waiter waiter = pass;
        if (waiter != null && waiter.mayGoOn().getAsBoolean()) {
            pass = null;
            waiter.then().run();
        }
    }

    private void begin(List<KeySum> keys, Consumer<Batch> first) {
        ClusterView now = view;
        if (now != null && !keys.isEmpty() && (hasRoom() || !isBlocked)) {
            Batch batch = new Batch(now, List.copyOf(keys));
            bytes += batch.weight;
            first.accept(batch);
        }
        keys.clear();
    }

    /** @param step gets the task that it runs when it neither reads nor asks any more */
    private void step(Consumer<Runnable> step) {
        steps.add(ended -> step.accept(() -> {
            ended.run();
            wakePass();
        }));
    }

    private final class Batch {
        private final int partition;
        private final OtherOwners owners;
        private final long linkSet = context.linked().linkSet();
        private final long weight;
        private List<KeySum> keys; // without those that an owner has objected to

        Batch(ClusterView seen, List<KeySum> keys) {
            this.partition = keys.get(0).key().partition(context.partitions());
            this.owners = new OtherOwners(context, seen, () -> view, partition);
            this.weight = keys.stream()
                    .mapToLong(key -> PER_KEY_BYTES + key.key().bytes().length)
                    .sum();
            this.keys = keys;
        }

        void agree() {
            if (linkSet != 0) {
                step(ended -> context.linked().agree(keys, ended, noted -> end(noted > 0)));
                return;
            }
            step(ended -> change(
                    (key, done) -> OldTombstoneMark.add(context, key.key(), done),
                    () -> ask(ended, ignored -> {
                        timers.after(QUIET_MILLIS, this::agreeAgain);
                        ended.run();
                    })));
        }

        private void agreeAgain() {
            finish((key, record, largest) -> {
                StoredRecord agreed = record.withMark(
                        new Mark.OldTombstones(owners.placement().version(), largest));
                context.records().write(key, agreed, false, Storage.Progress.UNWATCHED);
                wantSweeps(agreed);
            });
        }

        void purge() {
            finish((key, record, ignored) -> {
                if (decide(key, record, owners.placement()) == PurgeDecision.PURGE) {
                    context.telemetry().count(Telemetry.Counter.PURGED);
                    context.records().drop(key, Storage.Progress.UNWATCHED);
                }
            });
        }

        /** Asks the owners for the last time, and acts on each record that they agree on. */
        private void finish(Agreed act) {
            step(ended -> ask(
                    ended,
                    largest ->
                            change((key, done) -> take(key, record -> act.on(key.key(), record, largest), done), () -> {
                                end(true);
                                ended.run();
                            })));
        }

        /** Waits for the disk, so that the writes of batches do not pile up before it. */
        private void change(BiConsumer<KeySum, Runnable> each, Runnable then) {
            long before = context.records().writes();
            BoundedJobs.readEach(keys, each, () -> {
                if (context.records().writes() == before) {
                    then.run();
                } else {
                    context.records().sync(Storage.Progress.whenDurable(then));
                }
            });
        }

        /** Takes the record if it still has these live versions. Else the next pass finds it again. */
        private void take(KeySum key, Consumer<StoredRecord> then, Runnable done) {
            Consumer<StoredRecord> found = record -> {
                if (LeafSum.of(key.key(), record.state()).equals(key.sum()) && isStillProven()) {
                    then.accept(record);
                }
                done.run();
            };
            context.records().takeWhole(key.key(), RecordReader.of(found, done));
        }

        private boolean isStillProven() {
            return owners.isPlacementStill() && linkSet == context.linked().linkSet();
        }

        /**
         * If an owner is silent or refuses, the batch ends, and the next pass begins another one.
         *
         * @param then gets the largest sweep number of the owners
         */
        private void ask(Runnable failed, LongConsumer then) {
            Set<Key> objections = new HashSet<>();
            List<KeySum> asked = keys;
            owners.ask(
                    id -> new CompareTombstones(id, owners.fence(), partition, linkSet, PurgeStep.COMPARE, asked),
                    (owner, objected) -> {
                        objections.addAll(objected);
                        objected.forEach(key -> repair(new Difference(owners.fence(), owner, key)));
                    },
                    largest -> {
                        List<KeySum> same = new ArrayList<>(asked);
                        same.removeIf(key -> objections.contains(key.key()));
                        keys = same;
                        if (largest.isEmpty() || same.isEmpty() || !isStillProven()) {
                            end(false);
                            failed.run();
                        } else {
                            isBlocked = false;
                            then.accept(largest.getAsLong());
                        }
                    });
        }

        private void end(boolean isAnyAgreed) {
            isBlocked = !isAnyAgreed;
            bytes -= weight;
            wakePass();
        }
    }

    private void repair(Difference difference) {
        if (toRepair.size() < REPAIRS_MAX && toRepair.add(difference) && !isRepairing) {
            isRepairing = true;
            timers.after(1, this::repairNext);
        }
    }

    private void repairNext() {
        Iterator<Difference> all = toRepair.iterator();
        if (!all.hasNext()) {
            isRepairing = false;
            return;
        }
        Difference next = all.next();
        all.remove();
        new KeyRepair(context, next.fence(), next.owner(), next.key(), outcome -> timers.after(1, this::repairNext))
                .start();
    }

    private interface Agreed {
        void on(Key key, StoredRecord record, long largest);
    }
}
