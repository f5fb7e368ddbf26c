package dev.stator.node.rocks.directory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The synced length of the database's MANIFEST, which lists its tables, in a file beside the database. RocksDB accepts
 * a truncated MANIFEST and deletes all tables that it does not list. {@link SyncedMark} does not notice that if the log
 * still holds the newest group.
 *
 * <p>The file has the format of {@link SyncedMark}: its one number contains the number of the MANIFEST and, in the
 * lower bits, its length.
 */
public final class ManifestMark implements AutoCloseable {
    private static final String PREFIX = "MANIFEST-";
    private static final int LENGTH_BITS = 36;

    // RocksDB's log format: no record crosses a block, and its header has a masked checksum, a length and a type
    private static final int BLOCK_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 7;
    private static final int CRC_ROTATION = 15;
    private static final int CRC_OFFSET = 0xa282ead8;

    /** RocksDB tells the length only with a list of all files, and the next fsync waits for that list. */
    private static final int FILES_PER_SECOND = 1_000;

    private final Path database;
    private final SyncedMark mark;
    private Path manifest;
    private long length;
    private long nextListNanos = System.nanoTime();

    public ManifestMark(Path database, Path file) throws IOException {
        this.database = database;
        this.mark = new SyncedMark(file);
        long known = mark.read();
        manifest = database.resolve(String.format(Locale.ROOT, PREFIX + "%06d", known >>> LENGTH_BITS));
        length = known & ((1L << LENGTH_BITS) - 1);
    }

    /** Refuses a truncated or altered MANIFEST, before the database opens. */
    public void requireWhole() throws IOException {
        if (Files.exists(manifest) && Files.size(manifest) < length) {
            throw new DataDirectoryException("the database in " + database + " cannot be opened: " + manifest
                    + " is damaged: it has " + Files.size(manifest) + " bytes, and had " + length);
        }
        if (Files.exists(manifest) && !hasIntactRecords()) {
            throw new DataDirectoryException(manifest + " has a record with a wrong checksum");
        }
    }

    /**
     * Checks the synced part. RocksDB trusts the header of a record before its checksum: it takes a wrong length for
     * the end of the file, and a wrong type can make it loop for ever.
     */
    private boolean hasIntactRecords() throws IOException {
        try (InputStream file = Files.newInputStream(manifest)) {
            for (long left = length; left > 0; left -= BLOCK_BYTES) {
                ByteBuffer block = ByteBuffer.wrap(file.readNBytes((int) Math.min(left, BLOCK_BYTES)))
                        .order(ByteOrder.LITTLE_ENDIAN);
                while (block.remaining() >= HEADER_BYTES) {
                    int stored = block.getInt();
                    int checked = 1 + Short.toUnsignedInt(block.getShort()); // the type and the content
                    if (checked > block.remaining()) {
                        return false;
                    }
                    CRC32C crc = new CRC32C();
                    crc.update(block.array(), block.position(), checked);
                    if (stored != Integer.rotateRight((int) crc.getValue(), CRC_ROTATION) + CRC_OFFSET) {
                        return false;
                    }
                    block.position(block.position() + checked);
                }
            }
        }
        return true;
    }

    /**
     * Records the synced length if the length of the file has changed; with thousands of files, some seconds later.
     * One thread at a time.
     */
    public void update(RocksDB opened) throws IOException, RocksDBException {
        if (System.nanoTime() - nextListNanos < 0
                || (length > 0 && manifest.toFile().length() == length)) {
            return;
        }
        RocksDB.LiveFiles live = opened.getLiveFiles(false);
        nextListNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(live.files.size() / FILES_PER_SECOND);
        for (String file : live.files) {
            String name = file.substring(file.lastIndexOf('/') + 1);
            if (name.startsWith(PREFIX)) {
                manifest = database.resolve(name);
                length = live.manifestFileSize;
                mark.write(Long.parseLong(name.substring(PREFIX.length())) << LENGTH_BITS | length);
            }
        }
    }

    @Override
    public void close() throws IOException {
        mark.close();
    }
}
