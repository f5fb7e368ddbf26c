package dev.stator.cli.backup;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.stator.cli.data.ExportFile;
import dev.stator.cli.data.Import;
import dev.stator.cli.data.PrintableText;
import dev.stator.cli.data.ProgressLine;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Reads a backup, and writes its keys to a store or only checks them:
 *
 * <ol>
 *   <li>It refuses a backup that has no manifest, or a part that is missing or has another length.
 *   <li>It leaves a {@link RestoreMarker} until it has ended.
 *   <li>It fetches several parts at a time, and compares the checksum of each before it reads a key of it.
 *   <li>The parts take turns at one {@link Import}. So the writes spread over the ring, and the memory is bounded.
 * </ol>
 */
public final class Restore {
    private static final int PARTS_AT_ONCE = 4;
    private static final int KEYS_PER_TURN = 128;

    /**
     * What the user asks for.
     *
     * @param prefix of the wanted keys; empty for all
     * @param skipsDamaged whether the other parts are read if some are damaged
     * @param skipsUnreadable whether a part that the destination does not hand out counts as damaged
     */
    public record Order(String prefix, Share share, boolean skipsDamaged, boolean skipsUnreadable) {}

    private final BackupFolder folder;
    private final Manifest manifest;
    private final Order order;
    private final Messages messages;
    private final List<Part> parts;
    private final Lock turn = new ReentrantLock(true);
    private final AtomicLong keysRead = new AtomicLong();
    private final AtomicLong keysWanted = new AtomicLong();
    private final AtomicLong keysWithSiblings = new AtomicLong();
    private final Map<Part, String> damaged = new ConcurrentSkipListMap<>(Comparator.comparing(Part::file));

    private Restore(BackupFolder folder, Manifest manifest, Order order, Messages messages) {
        this.folder = folder;
        this.manifest = manifest;
        this.order = order;
        this.messages = messages;
        this.parts = order.share().of(manifest.parts());
    }

    /** @throws IOException if the destination has no such backup, or the backup cannot be restored */
    public static Restore of(Destination destination, BackupChoice choice, Order order, Messages messages)
            throws IOException {
        Summary backup = find(destination, choice, messages);
        BackupFolder folder = new BackupFolder(destination, backup.name());
        String problem = PrintableText.all(backup.problem().orElse(""));
        if (backup.state() == Summary.State.DAMAGED
                && (!order.skipsDamaged() || backup.contents().isEmpty())) {
            throw damage(
                    folder,
                    problem + "; nothing was restored",
                    backup.contents().isPresent());
        } else if (backup.state() == Summary.State.UNREADABLE) {
            throw new IOException(problem);
        } else if (backup.state() == Summary.State.FOREIGN) {
            throw new IOException(PrintableText.all(folder.shown()) + " holds no backup: " + problem);
        }
        Manifest manifest = folder.manifest()
                .orElseThrow(
                        () -> new IOException("the backup " + folder.shown() + " is incomplete: it has no manifest"));
        backup.warnings().forEach(reason -> messages.warn("the backup may lack writes: " + reason));
        return new Restore(folder, manifest, order, messages);
    }

    private static Summary find(Destination destination, BackupChoice choice, Messages messages) throws IOException {
        Catalog catalog = new Catalog(destination, messages);
        if (choice.name().isPresent()) {
            return catalog.find(choice.name().get())
                    .orElseThrow(() -> new IOException("there is no backup "
                            + destination.shown(choice.name().get()) + "; 'stator backup --list' shows what is there"));
        }
        Optional<Summary> top = catalog.top();
        if (top.isPresent() && choice.before().isEmpty()) {
            return top.get();
        }
        return choice.newest(
                top.isPresent() ? List.of(top.get()) : catalog.all(), destination.shown(""), messages::warn);
    }

    /** Returns the name of the backup's folder; empty if the destination itself is that folder. */
    public String folderName() {
        return folder.name();
    }

    /** Returns the name of the backup, its store, its time and its size. */
    public String description() {
        Header header = manifest.backup();
        return PrintableText.all(
                        (folder.name().isEmpty() ? header.name() : folder.name()) + " of the store " + header.store())
                + ", begun at " + CountText.time(header.began()) + ": "
                + manifest.contents().text();
    }

    /** Returns how many of the keys that were read have the prefix. */
    public long keysWanted() {
        return keysWanted.get();
    }

    /** Returns how many of the wanted keys have several versions. */
    public long keysWithSiblings() {
        return keysWithSiblings.get();
    }

    /** Begins to write the keys. It returns when all are under way, or the import has stopped. */
    public void writeTo(Import store, Target target) throws IOException, InterruptedException {
        RestoreMarker.begin(folder, target, order);
        read(store::isStopped, file -> store.add(file, KEYS_PER_TURN));
    }

    /** Records that the store has all keys, so that the backup is no longer needed for this restore. */
    public void end(Target target) {
        RestoreMarker.end(folder, target, order);
    }

    /** Reads all keys. */
    public void verify() throws IOException, InterruptedException {
        read(() -> false, file -> file.skip(KEYS_PER_TURN));
    }

    /** @throws IOException if parts were skipped */
    public void requireWhole() throws IOException {
        if (!damaged.isEmpty()) {
            long keys = Manifest.sum(List.copyOf(damaged.keySet()), Part::keys);
            throw damage(
                    folder,
                    damaged.values().iterator().next() + "; " + CountText.of(keys, "key") + " in "
                            + CountText.of(damaged.size(), "part") + " could not be read",
                    false);
        }
    }

    /** Takes the next keys of a part, and returns false at its end. */
    private interface Turn {
        boolean take(ExportFile file) throws IOException, InterruptedException;
    }

    private void read(BooleanSupplier isStopped, Turn keys) throws IOException, InterruptedException {
        long total = Math.max(1, Manifest.sum(parts, Part::keys));
        ProgressLine line = new ProgressLine(messages::progress);
        LongConsumer progress = all -> line.show(all, Optional.of(all / (double) total));
        Parallel.forEach(parts, PARTS_AT_ONCE, part -> {
            if (isStopped.getAsBoolean()) {
                return;
            }
            try (FileChannel channel = open(part)) {
                part.requireIn(channel);
                read(channel, part, isStopped, keys, progress);
            } catch (DamagedFile e) {
                if (!order.skipsDamaged() || Thread.currentThread().isInterrupted()) {
                    throw damage(folder, String.valueOf(e.getMessage()), true);
                }
                damaged.put(part, String.valueOf(e.getMessage()));
                messages.warn(String.valueOf(e.getMessage()));
            }
        });
    }

    private FileChannel open(Part part) throws IOException {
        try {
            return folder.open(part);
        } catch (IOException e) {
            throw order.skipsUnreadable() ? new DamagedFile(String.valueOf(e.getMessage()), e) : e;
        }
    }

    private void read(FileChannel channel, Part part, BooleanSupplier isStopped, Turn keys, LongConsumer progress)
            throws IOException, InterruptedException {
        long count;
        try (ExportFile file =
                new ExportFile(new ZstdInputStreamNoFinalizer(new ChannelInput(channel)), order.prefix())) {
            for (boolean hasMore = true; hasMore; ) {
                if (isStopped.getAsBoolean()) {
                    return;
                }
                long before = file.keysRead();
                turn.lockInterruptibly();
                try {
                    hasMore = keys.take(file);
                } finally {
                    turn.unlock();
                }
                progress.accept(keysRead.addAndGet(file.keysRead() - before));
            }
            count = file.keysRead();
            keysWanted.addAndGet(file.keysWanted());
            keysWithSiblings.addAndGet(file.keysWithSiblings());
        } catch (IOException e) {
            throw new DamagedFile(
                    part.file() + " cannot be read: " + PrintableText.all(String.valueOf(e.getMessage())), e);
        }
        if (count != part.keys()) {
            throw new DamagedFile(
                    part.file() + " has " + CountText.of(count, "key") + ", and should have " + part.keys());
        }
    }

    private static IOException damage(BackupFolder folder, String fault, boolean canSkip) {
        return new IOException("the backup " + folder.shown() + " is damaged: " + fault
                + (canSkip ? "; name an older backup, or restore the other parts with --skip-damaged" : ""));
    }
}
