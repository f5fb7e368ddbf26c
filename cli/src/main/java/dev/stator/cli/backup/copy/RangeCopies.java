package dev.stator.cli.backup.copy;

import dev.stator.cli.backup.Messages;
import dev.stator.cli.backup.Parallel;
import dev.stator.cli.backup.format.BackupFolder;
import dev.stator.cli.backup.format.DamagedFile;
import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.KeyList;
import dev.stator.cli.backup.format.Part;
import dev.stator.cli.backup.format.PartWriter;
import dev.stator.cli.backup.store.Source;
import dev.stator.cli.data.ListingFailed;
import dev.stator.cli.text.ProgressLine;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;

/**
 * Copies ranges of the ring into the folder of a backup, several at a time. A range is a series of parts, each with
 * a piece of the key list. Its checkpoint is written after each part, so it names only files that exist.
 */
@ForReleasesWithout(Addition.LIST_SEGMENTS)
final class RangeCopies {
    private static final int RANGES_AT_ONCE = 4;

    private final Source source;
    private final BackupFolder folder;
    private final Header header;
    private final Optional<Base> base;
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
            Header header,
            Optional<Base> base,
            Backup.Limits limits,
            Messages messages) {
        this.source = source;
        this.folder = folder;
        this.checkpoints = checkpoints;
        this.header = header;
        this.base = base;
        this.limits = limits;
        this.messages = messages;
        this.progress = new ProgressLine(messages::progress);
        this.missingWrites = new MissingWrites(source, folder);
    }

    /** Compares the checksums of the parts that earlier runs have written. A range with a wrong one begins again. */
    void verify(List<Integer> wanted) throws IOException, InterruptedException {
        int total = wanted.stream()
                .mapToInt(range -> checkpoints.of(range).files().size())
                .sum();
        AtomicLong verified = new AtomicLong();
        Parallel.forEach(wanted, RANGES_AT_ONCE, range -> {
            for (Part part : checkpoints.of(range).files()) {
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
        int threads = Math.clamp(pagesInHalfOfHeap, 1, RANGES_AT_ONCE);
        Parallel.forEach(checkpoints.unfinished(wanted), threads, range -> {
            try {
                copy(range, () -> 1 - checkpoints.unfinished(wanted).size() / (double) wanted.size());
            } catch (ListingFailed e) {
                throw new IOException(
                        e.isOfOlderRelease()
                                ? "a node runs an older release, whose lists have no ranges; finish the upgrade"
                                : e.getMessage(),
                        e);
            }
        });
    }

    private void copy(int range, DoubleSupplier fraction) throws IOException, ListingFailed, InterruptedException {
        Checkpoint checkpoint = checkpoints.of(range);
        boolean hasKeyList = source.hasSums() || base.isPresent();
        RangeCopy.Lists lists = (cursor, valuesSince) -> hasKeyList
                ? source.pagesWithSums(range, header.ranges(), cursor, valuesSince)
                : source.pages(range, header.ranges(), cursor);
        RangeCopy copy = new RangeCopy(lists, checkpoint.after(), header, base.map(Base::keyList), missingWrites);
        while (!checkpoint.done()) {
            long begunNanos = System.nanoTime();
            try (PartWriter part = new PartWriter(
                            folder, Part.newName(range, checkpoint.parts().size()));
                    PartWriter keyList = new PartWriter(
                            folder,
                            Part.newNameOfPiece(range, checkpoint.keyList().size()))) {
                do {
                    long keys = hasKeyList ? copy.copyPage(part, keyList) : copy.copyPage(part);
                    progress.show(keysCopied.addAndGet(keys), Optional.of(fraction.getAsDouble()));
                } while (copy.cursor().isPresent()
                        && part.bytes() < limits.partBytes()
                        && keyList.addedBytes() < KeyList.PIECE_BYTES
                        && System.nanoTime() - begunNanos < limits.partTime().toNanos());
                checkpoint = checkpoint.with(
                        part.publish(),
                        keyList.publish().map(piece -> new KeyList.Piece(piece, copy.lastPosition())),
                        copy.cursor());
            }
            missingWrites.checkNodes();
            checkpoints.write(range, checkpoint);
        }
    }
}
