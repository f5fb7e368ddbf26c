package dev.stator.cli.backup;

import dev.stator.cli.data.KeyPages;
import dev.stator.cli.data.ListingFailed;
import dev.stator.cli.data.ProgressLine;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;

/**
 * Copies ranges of the ring into the folder of a backup, several at a time. A range is a series of parts. Its
 * checkpoint is written after each part, so it names only parts that exist. Two processes may copy the same range: each
 * checkpoint is whole by itself.
 */
final class RangeCopies {
    private static final int RANGES_AT_ONCE = 4;

    private final Source source;
    private final BackupFolder folder;
    private final int ranges;
    private final Backup.Limits limits;
    private final ProgressLine progress;
    private final Map<Integer, Checkpoint> known = new ConcurrentHashMap<>();
    private final AtomicLong keysCopied = new AtomicLong();

    RangeCopies(Source source, BackupFolder folder, int ranges, Backup.Limits limits, Messages messages) {
        this.source = source;
        this.folder = folder;
        this.ranges = ranges;
        this.limits = limits;
        this.progress = new ProgressLine(messages::progress);
    }

    /** Reads the checkpoints of these ranges, and returns whether any has changed. One with a damaged part is void. */
    boolean refresh(List<Integer> wanted) throws IOException, InterruptedException {
        Map<Integer, Checkpoint> read = new ConcurrentHashMap<>();
        Parallel.forEach(wanted, RANGES_AT_ONCE, range -> read.put(range, folder.checkpoint(range, ranges)));
        Map<String, Destination.FileInfo> files = folder.files();
        read.replaceAll((range, checkpoint) ->
                BackupFolder.damage(checkpoint.parts(), files).isEmpty() ? checkpoint : Checkpoint.START);
        boolean isChanged = !known.entrySet().containsAll(read.entrySet());
        known.putAll(read);
        return isChanged;
    }

    List<Integer> unfinished(List<Integer> wanted) {
        return wanted.stream().filter(range -> !checkpoint(range).done()).toList();
    }

    /** Returns the parts of these ranges, as far as they are known. */
    List<Part> parts(List<Integer> wanted) {
        return wanted.stream()
                .flatMap(range -> checkpoint(range).parts().stream())
                .toList();
    }

    /** Copies what the checkpoints of these ranges lack. */
    void copy(List<Integer> wanted) throws IOException, InterruptedException {
        long pagesInHalfOfHeap = Runtime.getRuntime().maxMemory() / 2 / source.pageBytesMax();
        int threads = (int) Math.max(1, Math.min(RANGES_AT_ONCE, pagesInHalfOfHeap));
        Parallel.forEach(unfinished(wanted), threads, range -> {
            try {
                copy(range, () -> 1 - unfinished(wanted).size() / (double) wanted.size());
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
        Checkpoint checkpoint = checkpoint(range);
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
            folder.write(checkpoint, range, ranges);
            known.put(range, checkpoint);
        }
    }

    private static long copyPage(KeyPages pages, PartWriter part)
            throws IOException, ListingFailed, InterruptedException {
        KeyPages.Page page = pages.takeBytes();
        part.add(page);
        return page.keys();
    }

    private Checkpoint checkpoint(int range) {
        return known.getOrDefault(range, Checkpoint.START);
    }
}
