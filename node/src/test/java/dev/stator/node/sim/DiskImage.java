package dev.stator.node.sim;

import dev.stator.node.port.Change;
import dev.stator.node.port.MemoryTables;
import dev.stator.node.port.Table;
import dev.stator.ring.Key;
import dev.stator.ring.RingState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The data on a disk. */
final class DiskImage {
    final MemoryTables tables;
    /** The keys of records with flipped bits. */
    final Set<Key> damaged;

    /** The keys whose metadata, which is stored apart, has flipped bits. */
    final Set<Key> damagedMetadata = new HashSet<>();

    @Nullable
    RingState ring;

    long boots;
    /** The number of applied groups of writes (PROTOCOL rule 20). */
    long groups;

    DiskImage() {
        this(new MemoryTables(), new HashSet<>());
    }

    private DiskImage(MemoryTables tables, Set<Key> damaged) {
        this.tables = tables;
        this.damaged = damaged;
    }

    DiskImage copy() {
        DiskImage copy = new DiskImage(tables.copy(), new HashSet<>(damaged));
        copy.damagedMetadata.addAll(damagedMetadata);
        copy.ring = ring;
        copy.boots = boots;
        copy.groups = groups;
        return copy;
    }

    /** A written record is no longer damaged. */
    void apply(List<Change> changes) {
        tables.apply(changes);
        for (Change change : changes) {
            if (change instanceof Change.Put put && put.table() == Table.RECORDS) {
                damaged.remove(put.key());
                damagedMetadata.remove(put.key());
            } else if (change instanceof Change.Drop drop && drop.table() == Table.RECORDS) {
                damaged.remove(drop.key());
                damagedMetadata.remove(drop.key());
            } else if (change instanceof Change.DropPartition drop) {
                damaged.removeIf(drop.span()::contains);
                damagedMetadata.removeIf(drop.span()::contains);
            }
        }
    }
}
