package dev.stator.e2e.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The model of a place with backups: see docs/BACKUP.md. */
final class Backups {
    private static final int LOST_KEYS_MIN = 10;

    /** @param base the backup that an incremental one builds on */
    record Backup(String name, Snapshot snapshot, Optional<Backup> base) {
        boolean needs(Backup other) {
            return base.filter(it -> it.equals(other) || it.needs(other)).isPresent();
        }

        /** Keys that are gone since they have expired do not count, and new keys make up for no loss. */
        boolean isMuchFullerThan(Snapshot later, Instant now) {
            Set<String> lost = snapshot.keysAt(now);
            lost.removeAll(later.entries().keySet());
            long kept = snapshot.entries().keySet().stream()
                    .filter(later.entries()::containsKey)
                    .count();
            return isMuch(lost.size(), lost.size() + (int) kept);
        }

        int keys() {
            return snapshot.entries().size();
        }
    }

    private final List<Backup> newestFirst = new ArrayList<>();

    List<Backup> newestFirst() {
        return List.copyOf(newestFirst);
    }

    /** Returns whether the next backup must be a full one. It may also be full because its chain has grown large. */
    boolean needsFull(Snapshot next, Instant now) {
        return newestFirst.isEmpty()
                || newestFirst.stream()
                        .filter(backup -> backup.equals(newest()) || newest().needs(backup))
                        .anyMatch(backup -> backup.isMuchFullerThan(next, now));
    }

    void add(String name, Snapshot snapshot, boolean isFull) {
        newestFirst.add(0, new Backup(name, snapshot, isFull ? Optional.empty() : Optional.of(newest())));
    }

    /** Keeps the newest backups, those from before a loss, and the ancestors of both. */
    void keep(int count, Instant now) {
        List<Backup> kept = new ArrayList<>();
        for (Backup backup : newestFirst) {
            if (kept.size() < count || isFromBeforeALoss(backup, kept, now)) {
                kept.add(backup);
            }
        }
        newestFirst.removeIf(backup -> !kept.contains(backup) && kept.stream().noneMatch(it -> it.needs(backup)));
    }

    /** Deletes a backup unless another one needs it, and returns whether it did. */
    boolean delete(Backup backup) {
        return newestFirst.stream().noneMatch(other -> other.needs(backup)) && newestFirst.remove(backup);
    }

    /** Returns what a restore without a name takes. It asks for a name if an earlier backup is much fuller. */
    Optional<Backup> obvious(Instant now) {
        boolean asks =
                newestFirst.stream().skip(1).anyMatch(backup -> isFromBeforeALoss(backup, List.of(newest()), now));
        return asks ? Optional.empty() : Optional.of(newest());
    }

    /** Keys that others replace little by little are no loss. */
    private boolean isFromBeforeALoss(Backup backup, List<Backup> staying, Instant now) {
        Backup next = newestFirst.get(newestFirst.indexOf(backup) - 1);
        boolean hasFallen = staying.stream().allMatch(later -> isMuch(backup.keys() - later.keys(), backup.keys()));
        return backup.isMuchFullerThan(newest().snapshot(), now)
                && (backup.isMuchFullerThan(next.snapshot(), now) || hasFallen);
    }

    private static boolean isMuch(int lost, int keys) {
        return 5 * lost > keys && (lost >= LOST_KEYS_MIN || lost == keys);
    }

    private Backup newest() {
        return newestFirst.get(0);
    }
}
