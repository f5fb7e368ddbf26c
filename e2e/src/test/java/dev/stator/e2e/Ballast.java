package dev.stator.e2e;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A file in a node's data directory that makes the node's disk as full as a test needs. It is sparse: it takes no real
 * space.
 */
final class Ballast {
    private final Path file;
    private final long capacityBytes;

    /** @param capacityBytes the capacity that the node is configured with */
    Ballast(Cluster.Node node, long capacityBytes) {
        this.file = Path.of(node.data()).resolve("ballast");
        this.capacityBytes = capacityBytes;
    }

    /** Counts the node's files itself: the node reports the use of the whole volume where that is higher. */
    void fillTo(double share) throws IOException {
        long missing = (long) (share * capacityBytes) - size(file.toFile().getParentFile());
        try (RandomAccessFile ballast = new RandomAccessFile(file.toFile(), "rw")) {
            ballast.setLength(ballast.length() + Math.max(0, missing));
        }
    }

    void remove() throws IOException {
        Files.deleteIfExists(file);
    }

    private static long size(File file) {
        File[] inside = file.listFiles();
        return inside == null
                ? file.length()
                : Arrays.stream(inside).mapToLong(Ballast::size).sum();
    }
}
