package dev.stator.node.system;

import dev.stator.node.kernel.DiskUse;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures how full the disk of a data directory is: the use of the whole volume, as {@code df} reports it. If the node
 * has a capacity of its own on a shared volume, the gauge also compares the node's files with that, and reports the
 * fuller of the two. One thread at a time. Blocks, so loops must not call it.
 */
public final class DiskGauge {
    private static final Logger log = LoggerFactory.getLogger(DiskGauge.class);

    private static final double AMPLE_SHARE = 0.8;
    private static final int QUIET_PERIODS = 5;

    private final Path data;
    private final long capacityBytes;
    private @Nullable FileStore volume; // kept, since finding it reads the table of mounts
    private long groupsMeasured;
    private int periods;
    private volatile DiskUse last = DiskUse.UNKNOWN;

    /** @param capacityBytes the limit for the node's files; 0 for the whole volume */
    public DiskGauge(Path data, long capacityBytes) {
        this.data = data;
        this.capacityBytes = capacityBytes;
    }

    /**
     * Asked once per period. A disk with ample room is measured less often while the node writes nothing.
     *
     * @param groups how many groups of writes are synced
     */
    public boolean isDue(long groups) {
        boolean hasWritten = groups != groupsMeasured;
        groupsMeasured = groups;
        return hasWritten || last.share() >= AMPLE_SHARE || ++periods % QUIET_PERIODS == 0;
    }

    /** Measures now. After an error it returns the previous result. */
    public DiskUse measure() {
        DiskUse next = last;
        try {
            next = measured();
        } catch (IOException e) {
            log.warn("the disk cannot be measured path={}", data, e);
        }
        last = next;
        return next;
    }

    /** The last result. Any thread. */
    public DiskUse last() {
        return last;
    }

    private DiskUse measured() throws IOException {
        if (volume == null) {
            volume = Files.getFileStore(data);
        }
        long used = volume.getTotalSpace() - volume.getUnallocatedSpace();
        DiskUse whole = new DiskUse(used, used + volume.getUsableSpace()); // without the space reserved for root
        if (capacityBytes == 0) {
            return whole;
        }
        DiskUse own = new DiskUse(bytesUnder(data), capacityBytes);
        return own.share() >= whole.share() ? own : whole;
    }

    /** The size of all files. Ignores files that RocksDB deletes in the meantime. */
    private static long bytesUnder(Path directory) throws IOException {
        long[] bytes = {0};
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes[0] += attributes.size();
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failed) {
                return FileVisitResult.CONTINUE;
            }
        });
        return bytes[0];
    }
}
