package dev.stator.node.rocks.directory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that reserves disk space (PROTOCOL §5). When the disk is full, the node deletes it, so that deletes, merges
 * that shrink a record and rings still succeed, and so that RocksDB can open a database and replay its log. RocksDB
 * resumes by itself some seconds after a flush or compaction has failed for lack of space; a failed write ends the
 * process.
 *
 * <p>One thread at a time. Blocks.
 */
public final class DiskReserve {
    /** Free space on the volume, in bytes. */
    interface FreeSpace {
        long bytes() throws IOException;
    }

    private static final Logger log = LoggerFactory.getLogger(DiskReserve.class);
    private static final int CHUNK_BYTES = 1 << 20;

    /** The node creates the file only if the disk has this many times its size free. */
    private static final int FREE_FACTOR = 8;

    private final Path file;
    private final long bytes;
    private final FreeSpace free;

    /** @param bytes the size of the file; 0 for none */
    public DiskReserve(DataDirectory directory, long bytes) throws IOException {
        this(directory.reserve(), bytes, Files.getFileStore(directory.root())::getUsableSpace);
    }

    DiskReserve(Path file, long bytes, FreeSpace free) {
        this.file = file;
        this.bytes = bytes;
        this.free = free;
    }

    /** Deletes the file before the database opens, if less space is free than that may need. */
    public void beforeOpening() throws IOException {
        deleteBelow(bytes);
    }

    /** Deletes the file when the disk is almost full, and creates it when there is ample space. About once a second. */
    public void review() throws IOException {
        if (!deleteBelow(bytes / 4) && size() < bytes && free.bytes() > FREE_FACTOR * bytes) {
            create();
        }
    }

    private long size() {
        return file.toFile().length(); // 0 without the file
    }

    private boolean deleteBelow(long bytesFree) throws IOException {
        if (free.bytes() >= bytesFree || size() == 0) {
            return false;
        }
        Files.delete(file);
        log.warn("the disk is full: the node has deleted its reserve bytes={} path={}", bytes, file);
        return true;
    }

    /** Writes real bytes, since a sparse file reserves no space. */
    private void create() throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        try (FileChannel out = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            for (long left = bytes; left > 0; left -= chunk.limit()) {
                chunk.position(0).limit((int) Math.min(CHUNK_BYTES, left));
                while (chunk.hasRemaining()) {
                    out.write(chunk);
                }
            }
        }
    }
}
