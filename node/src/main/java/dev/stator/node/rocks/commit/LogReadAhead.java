package dev.stator.node.rocks.commit;

import dev.stator.node.rocks.directory.DatabaseFiles;
import dev.stator.node.rocks.threads.Worker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads recycled log files into the page cache before RocksDB overwrites them. A write of a part of a page must first
 * read that page, and all requests of the node would wait for that read.
 *
 * <ol>
 *   <li>RocksDB writes to the log file with the highest number, and recycles the one with the lowest by renaming it.
 *   <li>The thread looks after every {@value #LOOK_BYTES} bytes of writes, or after {@value #FRESH_SECONDS} s of slower
 *       ones. It lists the directory only if the oldest file is gone.
 *   <li>It counts the bytes since it has first seen the newest file, and reads ahead of that position. It also reads
 *       the beginning of the oldest file.
 * </ol>
 *
 * A read that fails or comes late costs only time.
 */
public final class LogReadAhead implements AutoCloseable {
    static final int LOOK_BYTES = 512 << 10;
    static final int AHEAD_BYTES = 4 * LOOK_BYTES;

    private static final Logger log = LoggerFactory.getLogger(LogReadAhead.class);

    /** After this time the system may have dropped the pages again. */
    private static final int FRESH_SECONDS = 5;

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(FRESH_SECONDS);

    /** Reads a part of a file, of which less may exist. */
    interface Reader {
        void read(Path file, long from, long to) throws IOException;
    }

    private final Path directory;
    private final Reader reader;
    private final Worker thread = new Worker("rocks-log-ahead", this::lookUntilClosed);
    private volatile long loggedBytes;
    private volatile long loggedAtLook;
    private volatile long freshUntilNanos = System.nanoTime();
    private volatile boolean isClosing;
    private Optional<Path> oldest = Optional.empty();
    private Optional<Path> newest = Optional.empty();
    private long loggedBeforeNewest;
    private long readUpTo;

    public LogReadAhead(Path directory) {
        this(directory, discardingReader());
    }

    public LogReadAhead(Path directory, Reader reader) {
        this.directory = directory;
        this.reader = reader;
    }

    public void start() {
        thread.start();
    }

    /** Takes the size of all groups since the start. On the commit thread. */
    void logged(long bytes) {
        loggedBytes = bytes;
        if (isDue()) {
            thread.wake();
        }
    }

    /** The thread uses only files, so nothing waits for its end. */
    @Override
    public void close() {
        isClosing = true;
        thread.wake();
    }

    private boolean isDue() {
        long bytes = loggedBytes - loggedAtLook;
        return bytes >= LOOK_BYTES || (bytes > 0 && System.nanoTime() - freshUntilNanos > 0);
    }

    private void lookUntilClosed() {
        while (!isClosing) {
            try {
                if (isDue()) {
                    look(System.nanoTime());
                }
            } catch (IOException e) { // RocksDB may have renamed or deleted the file
                log.debug("the log cannot be read ahead: {}", e.toString());
            }
            thread.sleepUnless(() -> isClosing || isDue());
        }
    }

    void look(long nowNanos) throws IOException {
        long logged = loggedBytes;
        loggedAtLook = logged;
        boolean isStale = nowNanos - freshUntilNanos >= 0;
        if (isStale) {
            freshUntilNanos = nowNanos + FRESH_NANOS;
        }
        boolean hasChanged = oldest.filter(Files::exists).isEmpty();
        if (hasChanged) {
            list(logged);
        }
        if (newest.isPresent()) {
            long position = logged - loggedBeforeNewest;
            long from = isStale ? position : Math.max(position, readUpTo);
            readUpTo = position + AHEAD_BYTES;
            reader.read(newest.get(), from, readUpTo);
        }
        if (oldest.isPresent() && (hasChanged || isStale)) {
            reader.read(oldest.get(), 0, AHEAD_BYTES);
        }
    }

    private void list(long logged) {
        NavigableMap<Long, Path> files = DatabaseFiles.logs(directory, DatabaseFiles.names(directory));
        Optional<Path> last = Optional.ofNullable(files.lastEntry()).map(Map.Entry::getValue);
        oldest = files.values().stream().findFirst();
        if (!last.equals(newest)) {
            newest = last;
            loggedBeforeNewest = logged;
            readUpTo = 0;
        }
    }

    private static Reader discardingReader() {
        ByteBuffer buffer = ByteBuffer.allocateDirect(64 << 10);
        return (file, from, to) -> {
            try (FileChannel channel = FileChannel.open(file)) {
                for (long position = from; position < to; position += buffer.capacity()) {
                    if (channel.read(buffer.clear(), position) < 0) {
                        return;
                    }
                }
            }
        };
    }
}
