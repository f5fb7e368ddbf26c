package dev.stator.node.rocks.directory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The number of commit groups that have reached the disk, in a file beside the database. The database contains the
 * number of its last group. If that is lower, acknowledged writes are lost: its log was cut in the middle, or an older
 * copy of the files was restored (PROTOCOL rule 20). A torn tail of the log is no loss, since it lies after the last
 * synced group.
 *
 * <p>The node writes the file after each fsync and never syncs it. After a crash of the process it is right; after a
 * power loss it may be too low, which is harmless. It has 16 bytes, the number and its complement, so that a torn write
 * is noticed.
 */
public final class SyncedMark implements AutoCloseable {
    private final FileChannel file;
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(2 * Long.BYTES);

    public SyncedMark(Path path) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /** The number; 0 if the file is missing or torn. */
    public long read() throws IOException {
        bytes.clear();
        while (bytes.hasRemaining() && file.read(bytes, bytes.position()) >= 0) {
            // a read may return fewer bytes than requested
        }
        return bytes.hasRemaining() || bytes.getLong(0) != ~bytes.getLong(Long.BYTES) ? 0 : bytes.getLong(0);
    }

    public void write(long count) throws IOException {
        bytes.clear();
        bytes.putLong(count).putLong(~count).flip();
        while (bytes.hasRemaining()) {
            file.write(bytes, bytes.position());
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
