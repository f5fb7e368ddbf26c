package dev.stator.node.rocks.directory;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A small file whose content changes atomically, also at power loss: {@link #replace} writes and syncs a draft, renames
 * it, and syncs the directory. The last four bytes are the CRC32C of the others. Blocks, so loops must not call it.
 */
final class DurableFile {
    private static final int CHECKSUM_BYTES = 4;

    private final Path place;

    DurableFile(Path place) {
        this.place = place;
    }

    boolean exists() {
        return Files.exists(place);
    }

    /** The file that {@link #replace} writes first. One that a crash leaves behind is ignored. */
    Path draft() {
        return place.resolveSibling(place.getFileName() + ".new");
    }

    /** @throws DataDirectoryException when the checksum is wrong */
    byte[] read() throws IOException {
        byte[] bytes = Files.readAllBytes(place);
        int length = bytes.length - CHECKSUM_BYTES;
        if (length < 0 || ByteBuffer.wrap(bytes, length, CHECKSUM_BYTES).getInt() != checksum(bytes, length)) {
            throw new DataDirectoryException(place + ": the checksum is wrong, the file is damaged");
        }
        return Arrays.copyOf(bytes, length);
    }

    void replace(byte[] content) throws IOException {
        writeDraft(content);
        Files.move(draft(), place, ATOMIC_MOVE);
        syncDirectory(directory());
    }

    /**
     * Replaces the content and keeps the old one as {@code earlier}; after a crash at least one of the two files
     * exists.
     */
    void replace(byte[] content, DurableFile earlier) throws IOException {
        writeDraft(content);
        if (exists()) {
            Files.move(place, earlier.place, ATOMIC_MOVE);
        }
        Files.move(draft(), place, ATOMIC_MOVE);
        syncDirectory(directory());
    }

    /** Renames a damaged file, so that people can examine it. */
    void setAside() throws IOException {
        if (exists()) {
            Files.move(place, place.resolveSibling(place.getFileName() + ".damaged"), ATOMIC_MOVE);
        }
    }

    private void writeDraft(byte[] content) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(content.length + CHECKSUM_BYTES);
        bytes.put(content).putInt(checksum(content, content.length)).flip();
        try (FileChannel file = FileChannel.open(
                draft(), StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            file.force(true);
        }
    }

    private Path directory() {
        Path directory = place.getParent();
        if (directory == null) {
            throw new IllegalStateException("no file of a directory: " + place);
        }
        return directory;
    }

    static void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
