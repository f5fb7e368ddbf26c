package dev.stator.node.rocks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the steps of one collection of blobs ({@link BlobFiles}). Each step compacts a few neighbouring tables, and
 * together they rewrite all tables that may refer to the collected files:
 *
 * <ol>
 *   <li>The levels take their turns from the top, and their tables move down. So a new version meets the one that it
 *       has overwritten before that one's blob would be copied.
 *   <li>Level 0 moves as a whole, since each of its tables has keys of the whole ring.
 *   <li>A table stays in its level if it overlaps too much of the next one. Such a table overwrites little.
 *   <li>A level's turn goes round the ring once, so it ends however many writes arrive. The last level leaves out the
 *       tables that were written during the collection.
 * </ol>
 */
final class CollectionPlan {
    private static final int STEPS_PER_LEVEL = 8;

    /** @param level of the tables that the step writes */
    record Step(List<TableFile> tables, int level) {}

    private final long newestAtBegin;
    private final long stepBytesMax;
    private int level;
    private byte[] done = {}; // the last key that the steps of this level have covered
    private long levelBytes;

    /** @param stepBytesMax the limit of the tables that one step reads, unless one table is larger */
    CollectionPlan(List<TableFile> tables, long stepBytesMax) {
        this.newestAtBegin = tables.stream().mapToLong(TableFile::number).max().orElse(0);
        this.stepBytesMax = stepBytesMax;
    }

    /**
     * Returns nothing at the end of the collection. Until {@link #ran}, it returns a step for the same keys again.
     *
     * @param tables all that exist now; those of a level in the order of their keys
     * @param baseLevel the level below level 0
     */
    Optional<Step> next(List<TableFile> tables, int baseLevel) {
        List<TableFile> due = due(tables);
        while (due.isEmpty() && level < TableFile.LAST_LEVEL) {
            level++;
            done = new byte[0];
            due = due(tables);
            levelBytes = TableFile.bytesOf(due.stream());
        }
        if (due.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(level == 0 ? new Step(due, baseLevel) : step(due, tables));
    }

    void ran(Step step) {
        done = level == 0
                ? RecordKey.after(-1)
                : step.tables().get(step.tables().size() - 1).last();
    }

    private List<TableFile> due(List<TableFile> tables) {
        return tables.stream()
                .filter(table -> table.level() == level && Arrays.compareUnsigned(table.last(), done) > 0)
                .filter(table -> level < TableFile.LAST_LEVEL || table.number() <= newestAtBegin)
                .toList();
    }

    private Step step(List<TableFile> due, List<TableFile> tables) {
        List<TableFile> taken = new ArrayList<>(due.subList(0, 1));
        int target = Math.min(level + 1, TableFile.LAST_LEVEL);
        if (bytesRead(taken, target, tables) > stepBytesMax) {
            return new Step(taken, level);
        }
        for (TableFile table : due.subList(1, due.size())) {
            taken.add(table);
            if (TableFile.bytesOf(taken.stream()) > levelBytes / STEPS_PER_LEVEL
                    || bytesRead(taken, target, tables) > stepBytesMax) {
                taken.remove(taken.size() - 1);
                break;
            }
        }
        return new Step(taken, target);
    }

    /** RocksDB adds the tables between the given ones, and those that they overlap in the target level. */
    private long bytesRead(List<TableFile> taken, int target, List<TableFile> tables) {
        byte[] first = taken.get(0).first();
        byte[] last = taken.get(taken.size() - 1).last();
        return TableFile.bytesOf(tables.stream()
                .filter(table -> (table.level() == level || table.level() == target) && table.overlaps(first, last)));
    }
}
