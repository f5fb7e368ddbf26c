package dev.stator.cli.backup;

import dev.stator.cli.data.KeyPages;
import dev.stator.cli.data.ListingFailed;
import dev.stator.cli.data.ProgressLine;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;

/**
 * Copies ranges of the ring into the folder of a backup, several at a time. A range is a series of parts. Its
 * checkpoint is written after each part, so it names only parts that exist.
 */
final class RangeCopies {
    private static final int RANGES_AT_ONCE = 4;

    private final Source source;
    private final BackupFolder folder;
    private final int ranges;
    private final Backup.Limits limits;
    private final ProgressLine progress;
    private final Messages messages;
    private final Checkpoints checkpoints;
    private final MissingWrites missingWrites;
    private final AtomicLong keysCopied = new AtomicLong();

    RangeCopies(
            Source source,
            BackupFolder folder,
            Checkpoints checkpoints,
            int ranges,
            Backup.Limits limits,
            Messages messages) {
        this.source = source;
        this.folder = folder;
        this.checkpoints = checkpoints;
        this.ranges = ranges;
        this.limits = limits;
        this.messages = messages;
        this.progress = new ProgressLine(messages::progress);
        this.missingWrites = new MissingWrites(source, folder);
    }

    /** Compares the checksums of the parts that earlier runs have written. A range with a wrong one begins again. */
    void verify(List<Integer> wanted) throws IOException, InterruptedException {
        int total = checkpoints.parts(wanted).size();
        AtomicLong verified = new AtomicLong();
        Parallel.forEach(wanted, RANGES_AT_ONCE, range -> {
            for (Part part : checkpoints.of(range).parts()) {
                try (FileChannel channel = folder.open(part)) {
                    part.requireIn(channel);
                } catch (DamagedFile e) {
                    messages.warn(e.getMessage() + ", so its range is copied again");
                    checkpoints.setDamaged(range);
                    return;
                }
                messages.progress("verified " + verified.incrementAndGet() + " of " + CountText.of(total, "part")
                        + " of earlier runs");
            }
        });
    }

    /** Copies what the checkpoints of these ranges lack. */
    void copy(List<Integer> wanted) throws IOException, InterruptedException {
        missingWrites.checkNodes();
        long pagesInHalfOfHeap = Runtime.getRuntime().maxMemory() / 2 / source.pageBytesMax();
        int threads = (int) Math.max(1, Math.min(RANGES_AT_ONCE, pagesInHalfOfHeap));
        Parallel.forEach(checkpoints.unfinished(wanted), threads, range -> {
            try {
                copy(range, () -> 1 - checkpoints.unfinished(wanted).size() / (double) wanted.size());
            } catch (ListingFailed e) {
                throw new IOException(
                        e.reason().contains("unknown query parameter")
                                ? "a node runs an older release, whose lists have no ranges; finish the upgrade"
                                : e.getMessage(),
                        e);
            }
        });
    }

    private void copy(int range, DoubleSupplier fraction) throws IOException, ListingFailed, InterruptedException {
        Checkpoint checkpoint = checkpoints.of(range);
        KeyPages pages = source.pages(range, ranges, checkpoint.after());
        while (!checkpoint.done()) {
            long begunNanos = System.nanoTime();
            try (PartWriter part = new PartWriter(
                    folder, Part.newName(range, checkpoint.parts().size()))) {
                do {
                    long keys = copyPage(pages, part);
                    progress.show(keysCopied.addAndGet(keys), Optional.of(fraction.getAsDouble()));
                } while (!pages.isEnd()
                        && part.bytes() < limits.partBytes()
                        && System.nanoTime() - begunNanos < limits.partTime().toNanos());
                checkpoint = checkpoint.with(part.publish(), pages.cursor());
            }
            missingWrites.checkNodes();
            checkpoints.write(range, checkpoint);
        }
    }

    private long copyPage(KeyPages pages, PartWriter part) throws IOException, ListingFailed, InterruptedException {
        KeyPages.Page page = pages.takeBytes();
        if (page.incomplete().isPresent()) {
            missingWrites.pageIsIncomplete(page.incomplete().get());
        }
        part.add(page);
        return page.keys();
    }
}
