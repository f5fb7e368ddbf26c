package dev.stator.node.rocks.database;

import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.rocks.directory.DataDirectoryException;
import dev.stator.node.rocks.directory.NativeLibrary;
import dev.stator.node.rocks.index.RecordScans;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles damage that no write can repair (FAILURES 8). A damaged block stays in its table after its keys were written
 * again. Each scan over it fails, and RocksDB refuses all writes once a compaction has met it. The table is never
 * dropped, since older versions below it would return.
 *
 * <ol>
 *   <li>A running node notes the damage in its data directory, and exits.
 *   <li>A start that finds this note, or a database that is too damaged to open, leaves the database as it is. It opens
 *       an empty stand-in and reports the damage as a loss, so the node runs in quarantine (PROTOCOL rule 20).
 *   <li>If an administrator accepts the loss, one start opens the database so that it tolerates the noted damage.
 *       Reads of the damaged blocks still fail.
 * </ol>
 *
 * A damaged blob hides no older version, so it causes no quarantine: its record is repaired, and a collection that
 * meets it first ends the process once ({@code space.BlobCheck}).
 *
 * <p>An I/O error does not count as damage: all volumes of a store may have one at the same time, and recover.
 */
public final class DiskDamage {
    private static final Logger log = LoggerFactory.getLogger(DiskDamage.class);

    /** @param damage if present, the database is a stand-in, from which the node must serve nothing */
    public record Opened(RocksDatabase database, Optional<String> damage) {}

    private DiskDamage() {}

    /** @param buffersLog see {@code commit.RocksLog} */
    public static Opened open(DataDirectory directory, RocksOptions options, boolean buffersLog) throws IOException {
        directory.deleteStandIn();
        NativeLibrary.load(directory.nativeLibraries());
        Optional<String> damage = directory.notedDamage();
        if (damage.isEmpty() || directory.acceptsLoss()) {
            try {
                RocksDatabase database = RocksDatabase.open(directory, options, buffersLog, damage.isPresent());
                directory.forgetDamage();
                damage.ifPresent(what -> log.warn(
                        "the node serves from a damaged disk until its next start, and writes may stall: "
                                + "replace the disk once the other owners have its data damage={}",
                        what));
                return new Opened(database, Optional.empty());
            } catch (IOException e) {
                if (!(e instanceof DataDirectoryException) && !isCauseOf(e)) {
                    throw e;
                }
                directory.endAcceptance(); // otherwise it would apply to a later quarantine
                damage = Optional.of(String.valueOf(e.getMessage()));
            }
        }
        return new Opened(
                RocksDatabase.open(directory.newStandIn(), options, buffersLog, false),
                damage.map(what -> "its disk is damaged: " + what));
    }

    /** Notes the damage for the next start, if the failure is due to damage. Returns the reason for the exit. */
    public static IOException noted(DataDirectory directory, IOException failure) {
        if (!isCauseOf(failure)) {
            return failure;
        }
        try {
            if (RecordScans.isDamagedBlob(failure)) {
                directory.noteDamagedBlobs();
                return new IOException("a value is damaged: the process restarts, and repairs it", failure);
            }
            directory.noteDamage(String.valueOf(failure.getMessage()));
            return new IOException("the disk is damaged: the process restarts in quarantine", failure);
        } catch (IOException e) {
            failure.addSuppressed(e);
            return failure;
        }
    }

    public static boolean isCauseOf(@Nullable Throwable failure) {
        return failure instanceof RocksDBException e
                ? e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption
                : failure != null && isCauseOf(failure.getCause());
    }
}
