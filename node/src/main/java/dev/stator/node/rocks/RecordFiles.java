package dev.stator.node.rocks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;

/** Lists and compacts the files that hold the records. Any thread, until the database is closed; blocks. */
final class RecordFiles {
    private final RocksDB database;
    private final ColumnFamilyHandle records;
    private final Path directory;

    RecordFiles(RocksDB database, ColumnFamilyHandle records, Path directory) {
        this.database = database;
        this.records = records;
        this.directory = directory;
    }

    /** Below level 0, the tables of a level are in the order of their keys. */
    List<TableFile> tables() {
        List<TableFile> tables = new ArrayList<>();
        for (LevelMetaData level : database.getColumnFamilyMetaData(records).levels()) {
            for (SstFileMetaData file : level.files()) {
                tables.add(new TableFile(
                        number(file.fileName()), level.level(), file.size(), file.smallestKey(), file.largestKey()));
            }
        }
        return tables;
    }

    /** The size of each blob file by its number. */
    NavigableMap<Long, Long> blobFiles() throws RocksDBException {
        NavigableMap<Long, Long> files = new TreeMap<>();
        for (String name : database.getLiveFiles(false).files) {
            if (name.endsWith(".blob")) {
                files.put(
                        number(name),
                        directory.resolve(name.substring(1)).toFile().length());
            }
        }
        return files;
    }

    /**
     * Runs a compaction on the calling thread. Returns false if another one has taken or replaced one of its tables.
     *
     * @param tableBytes the size of the tables that it writes
     */
    boolean compact(CollectionPlan.Step step, long tableBytes) throws RocksDBException {
        List<String> names =
                step.tables().stream().map(table -> table.number() + ".sst").toList();
        try (CompactionOptions options = new CompactionOptions()) {
            database.compactFiles(options.setOutputFileSizeLimit(tableBytes), records, names, step.level(), 0, null);
            return true;
        } catch (RocksDBException e) {
            Status.Code code = e.getStatus() == null ? null : e.getStatus().getCode();
            if (code == Status.Code.Aborted || code == Status.Code.InvalidArgument) {
                return false;
            }
            throw e;
        }
    }

    /** Makes each running and each later compaction of the database end soon, without a result. */
    void abortCompactions() {
        database.abortAllCompactions();
    }

    /** RocksDB names a file as {@code /000123.sst}. */
    private static long number(String name) {
        return Long.parseLong(name.substring(name.lastIndexOf('/') + 1, name.lastIndexOf('.')));
    }
}
