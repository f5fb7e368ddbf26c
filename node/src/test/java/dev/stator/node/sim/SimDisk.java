package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MICROS;
import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.kernel.DiskThresholds;
import dev.stator.node.kernel.DiskUse;
import dev.stator.node.port.Change;
import dev.stator.node.port.MemoryTables;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.rollback.RollbackGuard;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import dev.stator.ring.RingState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The disk of a node, with group commit, as {@link Storage} promises it. Queued batches are applied as one group,
 * applied groups are synced together, and the loops hear of each stage later. The disk survives crashes:
 *
 * <ol>
 *   <li>A killed process loses the batches that were not applied. The group that was being applied may be on the disk
 *       or not.
 *   <li>A power loss takes any number of the groups that were not synced, the youngest first.
 *   <li>After a failed write or fsync all later ones fail until the next start, which finds the data that a power loss
 *       would leave.
 * </ol>
 *
 * In a Buffered store a write counts as durable once it is applied, and an fsync begins up to a second later. The disk
 * reports acknowledged writes that a power loss took.
 */
final class SimDisk {
    private static final long BUFFERED_NANOS = SECONDS;

    /** The writes of one turn of a loop. */
    static final class Batch {
        final SimLoop loop;
        final List<Change> changes = new ArrayList<>();
        final List<Storage.Progress> progress = new ArrayList<>();
        final List<Storage.Progress> syncs = new ArrayList<>();
        boolean isApplied;

        Batch(SimLoop loop) {
            this.loop = loop;
        }
    }

    private record RingToSave(RingState ring, SimLoop loop, Storage.Progress progress) {}

    private static final double NO_SPACE_SHARE = 1;
    private static final int SNAPSHOTS_MAX = 3;
    private static final long ACCEPTED_LEAP = 1L << 40;

    private final Scheduler scheduler;
    private final Chance chance;
    private final long syncNanos;
    private final boolean isBuffered;
    private DiskImage durable = new DiskImage();
    private DiskImage applied = new DiskImage();
    private List<Batch> queued = new ArrayList<>();
    private List<List<Batch>> unsynced = new ArrayList<>(); // groups of batches
    private @Nullable List<Batch> applying;
    private boolean isSyncing;
    private @Nullable String broken;
    private final Deque<RingToSave> ringsToSave = new ArrayDeque<>();
    private boolean isSavingRing;
    private final Deque<DiskImage> snapshots = new ArrayDeque<>();
    private int generation;
    private Runnable onFatal = () -> {};
    private DiskTrouble trouble = new DiskTrouble();
    private double usedShare;
    private long roomSince;
    private boolean hasFailedFull;
    private final Map<Key, List<Long>> flippedAt = new HashMap<>();

    /** @param syncNanos the usual time of an fsync */
    SimDisk(Scheduler scheduler, Chance chance, long syncNanos, boolean isBuffered) {
        this.scheduler = scheduler;
        this.chance = chance;
        this.syncNanos = syncNanos;
        this.isBuffered = isBuffered;
    }

    /** Returns the record that survives any crash. */
    StoredRecord durable(Table table, Key key) {
        return durable.tables.record(table, key);
    }

    /**
     * Returns all records of the key that a crash may leave now or soon: the synced one, applied ones and queued ones.
     */
    List<StoredRecord> findable(Table table, Key key) {
        List<StoredRecord> all = new ArrayList<>();
        all.add(durable(table, key));
        List<Batch> later = new ArrayList<>(queued);
        unsynced.forEach(later::addAll);
        if (applying != null) {
            later.addAll(applying);
        }
        for (Batch batch : later) {
            for (Change change : batch.changes) {
                if (change instanceof Change.Put put
                        && put.table() == table
                        && put.key().equals(key)) {
                    all.add(put.record());
                }
            }
        }
        return all;
    }

    /** Returns the record that acknowledgements rely on: the synced one, or in a Buffered store the applied one. */
    StoredRecord acknowledged(Table table, Key key) {
        return isBuffered ? applied.tables.record(table, key) : durable(table, key);
    }

    /** Returns the epoch of the saved ring, or 0. */
    long ringEpoch() {
        RingState kept = durable.ring;
        return kept == null ? 0 : kept.epoch().number();
    }

    /** Returns the tables that reads see. */
    MemoryTables applied() {
        return applied.tables;
    }

    DiskTrouble trouble() {
        return trouble;
    }

    /** Ends all faults. After a failed write the disk still fails until the next start. */
    void heal() {
        trouble = new DiskTrouble();
    }

    /** Other data fills the disk to this share. */
    void fill(double share) {
        boolean hadRoom = hasRoom();
        usedShare = share;
        if (hasRoom() && !hadRoom) {
            roomSince = scheduler.now();
        }
    }

    DiskUse use() {
        return new DiskUse((long) (usedShare * 1_000_000), usedShare == 0 ? 0 : 1_000_000);
    }

    /** Returns whether the disk has enough free space for its node to accept puts. */
    private boolean hasRoom() {
        return usedShare < 0.94;
    }

    /** Returns whether the disk has had enough free space since this moment. */
    boolean hasRoomSince(long moment) {
        return hasRoom() && roomSince <= moment;
    }

    /** A process opens the disk. {@code onFatal} runs once, when a write or an fsync has failed. */
    Optional<RingState> open(Runnable onFatal) {
        this.onFatal = onFatal;
        broken = null;
        return Optional.ofNullable(durable.ring);
    }

    /** Returns whether the last process failed while the disk was full, and forgets it. */
    boolean takeFullMark() {
        boolean wasFull = hasFailedFull;
        hasFailedFull = false;
        return wasFull;
    }

    /** Keeps a snapshot of the synced data. */
    void takeSnapshot() {
        snapshots.add(durable.copy());
        if (snapshots.size() > SNAPSHOTS_MAX) {
            snapshots.remove();
        }
    }

    /** Takes over all synced data of a disk that no process uses. */
    void copy(SimDisk other) {
        durable = other.durable.copy();
        applied = durable.copy();
    }

    /** Returns the number of groups of writes in the oldest snapshot, or the largest number without a snapshot. */
    long oldestSnapshot() {
        DiskImage oldest = snapshots.peek();
        return oldest == null ? Long.MAX_VALUE : oldest.groups;
    }

    /** Restores the oldest snapshot. No process may use the disk. */
    void restoreSnapshot() {
        durable = snapshots.remove();
        applied = durable.copy();
        snapshots.clear();
    }

    /** A person accepts the loss, so the node may continue. No process may use the disk. */
    void acceptLoss() {
        durable.groups += ACCEPTED_LEAP;
        durable.tables.dropNote(RollbackGuard.QUARANTINE_NOTE);
        applied = durable.copy();
    }

    /** Returns the note that survives any crash. */
    Optional<byte[]> durableNote(String name) {
        return durable.tables.note(name);
    }

    /** Returns the number of synced groups of writes (PROTOCOL rule 20). */
    long syncedGroups() {
        return durable.groups;
    }

    /** Counts a start. The new counter is on the disk on return. */
    long countBoot() {
        return ++durable.boots;
    }

    /** Raises the boot counter, and then runs {@code done}, unless the process crashes first. */
    void raiseBoots(long counter, Runnable done) {
        afterInGeneration(syncNanos, () -> {
            durable.boots = Math.max(durable.boots, counter);
            done.run();
        });
    }

    /**
     * The process crashes, and loses all queued writes.
     *
     * @return the keys of lost records that had been reported as durable
     */
    Set<Key> crash(boolean isPowerLost) {
        generation++;
        List<Batch> torn = applying;
        if (torn != null && chance.happens(0.5)) {
            write(torn);
            unsynced.add(torn);
        }
        boolean takesEnd = isPowerLost || broken != null;
        int left = takesEnd ? chance.below(unsynced.size() + 1) : unsynced.size();
        unsynced.subList(0, left).forEach(this::keep);
        Set<Key> lost = isBuffered ? keysOf(unsynced.subList(left, unsynced.size())) : Set.of();
        if (isSavingRing && chance.happens(0.5)) {
            durable.ring = ringsToSave.element().ring();
        }
        applied = durable.copy();
        isSavingRing = false;
        ringsToSave.clear();
        queued = new ArrayList<>();
        unsynced = new ArrayList<>();
        applying = null;
        isSyncing = false;
        return lost;
    }

    private static Set<Key> keysOf(List<List<Batch>> groups) {
        Set<Key> keys = new LinkedHashSet<>();
        for (Batch batch : flat(groups)) {
            for (Change change : batch.changes) {
                if (change instanceof Change.Put put) {
                    keys.add(put.key());
                }
            }
        }
        return keys;
    }

    private static List<Batch> flat(List<List<Batch>> groups) {
        return groups.stream().flatMap(List::stream).toList();
    }

    /** Deletes all data. No process may use the disk. */
    void wipe() {
        durable = new DiskImage();
        applied = new DiskImage();
    }

    /** Flips bits of some records, and of some metadata, each with this probability. */
    void flipBits(double share) {
        for (Key key : durable.tables.all(Table.RECORDS).keySet()) {
            if (chance.happens(share)) {
                damage(key);
            }
            if (chance.happens(share)) {
                applied.damagedMetadata.add(key);
                durable.damagedMetadata.add(key);
            }
        }
    }

    /** Flips a bit of the record, and none of its metadata. */
    void damage(Key key) {
        applied.damaged.add(key);
        durable.damaged.add(key);
        flippedAt.computeIfAbsent(key, _ -> new ArrayList<>()).add(scheduler.now());
    }

    /**
     * Returns whether bits of the record flipped during this request, which has ended. The other owners' states may
     * then replace the record before they have the request's write.
     */
    boolean hasFlippedDuring(Operation operation) {
        return flippedAt.getOrDefault(operation.key(), List.of()).stream()
                .anyMatch(at -> operation.begun() <= at && at <= operation.ended());
    }

    boolean isDamaged(Key key) {
        return applied.damaged.contains(key);
    }

    boolean hasDamagedMetadata(Key key) {
        return applied.damagedMetadata.contains(key);
    }

    boolean isAnyDamaged() {
        return !applied.damaged.isEmpty();
    }

    boolean isUnreadable(Key key) {
        return trouble.isUnreadable(key);
    }

    /** Returns whether a read that has no key fails now. */
    boolean isUnreadable() {
        return trouble.unreadable > 0 && chance.happens(trouble.unreadable);
    }

    long readNanos() {
        return slowed(chance.logarithmic(20 * MICROS, 5 * MILLIS));
    }

    void submit(Batch batch) {
        if (broken != null) {
            fail(batch, broken);
            return;
        }
        queued.add(batch);
        apply();
    }

    /** Saves rings one after another. */
    void save(RingState next, SimLoop loop, Storage.Progress progress) {
        ringsToSave.add(new RingToSave(next, loop, progress));
        saveNext();
    }

    private void saveNext() {
        RingToSave next = ringsToSave.peek();
        if (next == null || isSavingRing) {
            return;
        }
        isSavingRing = true;
        afterInGeneration(slowed(syncTime()), () -> {
            isSavingRing = false;
            ringsToSave.remove();
            durable.ring = next.ring();
            next.loop().execute(next.progress()::applied);
            next.loop().execute(next.progress()::durable);
            saveNext();
        });
    }

    private void apply() {
        if (applying != null || queued.isEmpty()) {
            return;
        }
        List<Batch> group = queued;
        applying = group;
        queued = new ArrayList<>();
        afterInGeneration(slowed(chance.logarithmic(5 * MICROS, 2 * MILLIS)), () -> applied(group));
    }

    private void applied(List<Batch> group) {
        applying = null;
        if (broken == null && trouble.nextApplyFails) {
            broken("a write failed");
        } else if (broken == null && usedShare >= NO_SPACE_SHARE && bringsValues(group)) {
            broken("no space is left"); // the group is lost as a whole
        }
        if (broken != null) {
            applying = chance.happens(0.5) ? group : null; // its bytes may be on the disk
            group.forEach(batch -> fail(batch, "a write failed"));
            failQueued();
            return;
        }
        write(group);
        unsynced.add(group);
        for (Batch batch : group) {
            batch.isApplied = true;
            batch.loop.execute(() -> {
                batch.progress.forEach(Storage.Progress::applied);
                batch.syncs.forEach(Storage.Progress::applied);
                if (isBuffered) {
                    batch.progress.forEach(Storage.Progress::durable);
                }
            });
        }
        syncSoon();
        apply();
    }

    private static boolean bringsValues(List<Batch> group) {
        return group.stream()
                .flatMap(batch -> batch.changes.stream())
                .anyMatch(change -> change instanceof Change.Put put
                        && !put.record().state().values().isEmpty());
    }

    private void syncSoon() {
        boolean isUrgent = !isBuffered || flat(unsynced).stream().anyMatch(batch -> !batch.syncs.isEmpty());
        if (isUrgent) {
            sync();
        } else if (!unsynced.isEmpty()) {
            afterInGeneration(chance.between(0, BUFFERED_NANOS), this::sync);
        }
    }

    private void sync() {
        if (isSyncing || unsynced.isEmpty()) {
            return;
        }
        isSyncing = true;
        int count = unsynced.size();
        afterInGeneration(slowed(syncTime()) + trouble.syncNanosMore, () -> synced(count));
    }

    private void synced(int count) {
        isSyncing = false;
        if (broken == null && trouble.nextSyncFails) {
            broken("an fsync failed");
        }
        if (broken != null) {
            flat(unsynced).forEach(batch -> fail(batch, "an fsync failed"));
            failQueued();
            return;
        }
        List<List<Batch>> done = unsynced.subList(0, count);
        for (List<Batch> group : done) {
            keep(group);
            for (Batch batch : group) {
                batch.loop.execute(() -> {
                    if (!isBuffered) {
                        batch.progress.forEach(Storage.Progress::durable);
                    }
                    batch.syncs.forEach(Storage.Progress::durable);
                });
            }
        }
        unsynced = new ArrayList<>(unsynced.subList(count, unsynced.size()));
        syncSoon();
    }

    private void broken(String reason) {
        broken = reason;
        hasFailedFull = usedShare >= DiskThresholds.FULL_SHARE;
        trouble.nextApplyFails = false;
        trouble.nextSyncFails = false;
        onFatal.run();
    }

    private void failQueued() {
        List<Batch> all = queued;
        queued = new ArrayList<>();
        all.forEach(batch -> fail(batch, "the storage has failed"));
    }

    private void fail(Batch batch, String reason) {
        boolean isAcknowledged = isBuffered && batch.isApplied;
        batch.loop.execute(() -> {
            if (!isAcknowledged) {
                batch.progress.forEach(one -> one.failed(reason));
            }
            batch.syncs.forEach(one -> one.failed(reason));
        });
    }

    private void write(List<Batch> group) {
        group.forEach(batch -> applied.apply(batch.changes));
    }

    private void keep(List<Batch> group) {
        durable.groups++;
        group.forEach(batch -> durable.apply(batch.changes));
    }

    private long syncTime() {
        return chance.logarithmic(syncNanos / 2, syncNanos * 4);
    }

    /** Runs the task after this many nanoseconds, unless the process crashes first. */
    private void afterInGeneration(long nanos, Runnable task) {
        int scheduled = generation;
        scheduler.after(nanos, () -> {
            if (generation == scheduled) {
                task.run();
            }
        });
    }

    private long slowed(long nanos) {
        return (long) (nanos * trouble.slowness);
    }
}
