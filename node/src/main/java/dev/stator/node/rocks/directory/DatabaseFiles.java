package dev.stator.node.rocks.directory;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Notices that files of the open database were deleted. RocksDB would not, since it keeps them open: it reads them and
 * adds to them, and the next start misses them. One thread at a time.
 */
public final class DatabaseFiles {
    private static final Pattern LOG = Pattern.compile("[0-9]{6,}\\.log");
    private static final int BLOB_FOOTER_BYTES = 32;
    private static final int BLOB_FOOTER_START = 0x378f2400;

    /** RocksDB lists its files under the lock that flushes and writes need, so many files are checked less often. */
    private static final int FILES_PER_CALL = 1_000;

    private final Path directory;
    private long newestLog; // RocksDB deletes older logs only
    private int callsToSkip;

    public DatabaseFiles(Path directory) {
        this.directory = directory;
    }

    /** Refuses a missing file or a truncated blob file at the start. RocksDB opens blob files only later. */
    public void requireWholeFiles(RocksDB database) throws IOException, RocksDBException {
        database.disableFileDeletions();
        try {
            for (String name : needed(database)) {
                Path file = directory.resolve(name);
                if (!Files.exists(file) || (name.endsWith(".blob") && !hasBlobFooter(file))) {
                    throw new DataDirectoryException("the database in " + directory + " cannot be opened: " + file
                            + (Files.exists(file) ? " is damaged" : " is missing"));
                }
            }
        } finally {
            database.enableFileDeletions();
        }
    }

    private static boolean hasBlobFooter(Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "r")) {
            if (bytes.length() < BLOB_FOOTER_BYTES) {
                return false;
            }
            bytes.seek(bytes.length() - BLOB_FOOTER_BYTES);
            return bytes.readInt() == BLOB_FOOTER_START;
        }
    }

    public void requireAll(RocksDB database) throws IOException, RocksDBException {
        if (callsToSkip > 0) {
            callsToSkip--;
            return;
        }
        Set<String> missing = new TreeSet<>(needed(database));
        callsToSkip = missing.size() / FILES_PER_CALL;
        List<String> present = names(directory);
        present.forEach(missing::remove);
        if (!missing.isEmpty()) {
            missing.retainAll(needed(database)); // compaction may have replaced the others meanwhile
        }
        NavigableMap<Long, Path> logs = logs(directory, present);
        long log = logs.isEmpty() ? 0 : logs.lastKey();
        if (log < newestLog) {
            missing.add("the log");
        }
        newestLog = log;
        if (!missing.isEmpty()) {
            throw new DataDirectoryException(
                    "files in " + directory + " were deleted while the node ran: " + String.join(", ", missing));
        }
    }

    /** Empty if the directory is gone. */
    public static List<String> names(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    /** The log files among these names, by their numbers. */
    public static NavigableMap<Long, Path> logs(Path directory, List<String> names) {
        NavigableMap<Long, Path> logs = new TreeMap<>();
        names.stream()
                .filter(LOG.asMatchPredicate())
                .forEach(name ->
                        logs.put(Long.parseLong(name.substring(0, name.indexOf('.'))), directory.resolve(name)));
        return logs;
    }

    private static Set<String> needed(RocksDB database) throws RocksDBException {
        Set<String> needed = new HashSet<>();
        for (String file : database.getLiveFiles(false).files) { // each begins with a slash
            if (!file.startsWith("/OPTIONS-")) { // a start writes it anew
                needed.add(file.substring(1));
            }
        }
        return needed;
    }
}
