package dev.stator.e2e.large;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file in a node's data directory that makes the node's disk as full as a test needs. It is sparse: it takes no real
 * space.
 */
public final class Ballast {
    private final Path data;
    private final Path file;
    private final long capacityBytes;

    /** @param capacityBytes the capacity that the node is configured with */
    public Ballast(Path data, long capacityBytes) {
        this.data = data;
        this.file = data.resolve("ballast");
        this.capacityBytes = capacityBytes;
    }

    /** Counts the node's files itself: the node reports the use of the whole volume where that is higher. */
    public void fillTo(double share) throws IOException {
        long missing = (long) (share * capacityBytes) - FileTrees.bytes(data);
        try (RandomAccessFile ballast = new RandomAccessFile(file.toFile(), "rw")) {
            ballast.setLength(ballast.length() + Math.max(0, missing));
        }
    }

    public void remove() throws IOException {
        Files.deleteIfExists(file);
    }
}
