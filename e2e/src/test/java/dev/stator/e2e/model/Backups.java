package dev.stator.e2e.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The model of a place with backups: see docs/operate/BACKUP.md. */
final class Backups {
    private static final int LOST_KEYS_MIN = 10;

    /** @param base the backup that an incremental one builds on */
    record Backup(String name, Snapshot snapshot, Optional<Backup> base) {
        boolean needs(Backup other) {
            return base.filter(it -> it.equals(other) || it.needs(other)).isPresent();
        }

        /** Keys that are gone since they have expired do not count, and new keys make up for no loss. */
        boolean isMuchFullerThan(Snapshot later, Instant now) {
            int lost = keysInNoneOf(List.of(later), now);
            long kept = snapshot.entries().keySet().stream()
                    .filter(later.entries()::containsKey)
                    .count();
            return isMuch(lost, lost + (int) kept);
        }

        int keysInNoneOf(List<Snapshot> later, Instant now) {
            Set<String> lost = snapshot.keysAt(now);
            later.forEach(each -> lost.removeAll(each.entries().keySet()));
            return lost.size();
        }

        int keys() {
            return snapshot.entries().size();
        }
    }

    private final List<Backup> newestFirst = new ArrayList<>();
    private final IdentityHashMap<Backup, Integer> sparedFor = new IdentityHashMap<>(); // the number of lost keys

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
            int lost = kept.size() < count ? 0 : lostKeys(backup, kept, kept, now);
            if (lost > 0) {
                sparedFor.putIfAbsent(backup, lost);
            }
            if (kept.size() < count || lost > 0) {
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
        boolean asks = IntStream.range(1, newestFirst.size())
                .anyMatch(i -> lostKeys(newestFirst.get(i), List.of(newest()), newestFirst.subList(0, i), now) > 0);
        return asks ? Optional.empty() : Optional.of(newest());
    }

    /**
     * Returns 0 unless the backup is from before a loss. Keys that others replace little by little are no loss. A loss
     * lasts until at most a twentieth of it is in none of the later backups.
     */
    private int lostKeys(Backup backup, List<Backup> staying, List<Backup> later, Instant now) {
        Backup next = newestFirst.get(newestFirst.indexOf(backup) - 1);
        boolean hasFallen = staying.stream().allMatch(each -> isMuch(backup.keys() - each.keys(), backup.keys()));
        int atOnce =
                backup.isMuchFullerThan(next.snapshot(), now) ? backup.keysInNoneOf(List.of(next.snapshot()), now) : 0;
        if (backup.isMuchFullerThan(newest().snapshot(), now) && (atOnce > 0 || hasFallen)) {
            return backup.keysInNoneOf(List.of(newest().snapshot()), now);
        }
        int loss = Math.max(atOnce, sparedFor.getOrDefault(backup, 0));
        int missing = backup.keysInNoneOf(later.stream().map(Backup::snapshot).toList(), now);
        return loss > 0 && 20 * missing > loss ? missing : 0;
    }

    private static boolean isMuch(int lost, int keys) {
        return 5 * lost > keys && (lost >= LOST_KEYS_MIN || lost == keys);
    }

    private Backup newest() {
        return newestFirst.get(0);
    }
}
