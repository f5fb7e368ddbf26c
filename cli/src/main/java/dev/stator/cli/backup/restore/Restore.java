package dev.stator.cli.backup.restore;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.stator.cli.backup.Messages;
import dev.stator.cli.backup.Parallel;
import dev.stator.cli.backup.Share;
import dev.stator.cli.backup.catalog.Ancestry;
import dev.stator.cli.backup.catalog.Catalog;
import dev.stator.cli.backup.catalog.Summary;
import dev.stator.cli.backup.destination.ChannelInput;
import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.format.BackupFolder;
import dev.stator.cli.backup.format.DamagedFile;
import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.KeyList;
import dev.stator.cli.backup.format.Manifest;
import dev.stator.cli.backup.format.Part;
import dev.stator.cli.backup.format.RestoreMarker;
import dev.stator.cli.backup.store.Target;
import dev.stator.cli.data.Import;
import dev.stator.cli.formats.ExportFile;
import dev.stator.cli.formats.LongLines;
import dev.stator.cli.text.PrintableText;
import dev.stator.cli.text.ProgressLine;
import dev.stator.ring.Key;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads a backup, and writes its keys to a store or only checks them:
 *
 * <ol>
 *   <li>It refuses a backup that has no manifest, or a part that is missing or has another length, or whose
 *       ancestors are not complete.
 *   <li>It leaves a {@link RestoreMarker} until it has ended.
 *   <li>It fetches several parts at a time, and compares the checksum of each before it reads a key of it.
 *   <li>Each part has a thread that gives its keys to one {@link Import}. {@link LongLines} bounds their memory.
 *   <li>It reads the parts of the ancestors too, and takes a key from the backup that the {@link KeyList} names. So
 *       each key is written once, in any order, and a deleted one is not written.
 * </ol>
 */
public final class Restore {
    private static final int KEYS_PER_TURN = 100;

    /**
     * What the user asks for.
     *
     * @param prefix of the wanted keys; empty for all
     * @param skipsDamaged whether the other parts are read if some are damaged
     * @param skipsUnreadable whether a part that the destination does not hand out counts as damaged
     */
    public record Order(String prefix, Share share, boolean skipsDamaged, boolean skipsUnreadable) {}

    /** @param generation the place of the part's backup in the chain */
    private record ChainPart(BackupFolder folder, int generation, Part part) {}

    private final BackupFolder folder;
    private final Manifest manifest;
    private final Order order;
    private final Messages messages;
    private final List<ChainPart> parts;
    private final Optional<String> damageOfAncestors;
    private volatile boolean hasFailed;
    private LongLines longLines = new LongLines(() -> {});
    private final AtomicLong keysRead = new AtomicLong();
    private final AtomicLong keysCurrent = new AtomicLong();
    private final AtomicLong keysWanted = new AtomicLong();
    private final AtomicLong keysWithSiblings = new AtomicLong();
    private final Map<Part, String> damaged = new ConcurrentSkipListMap<>(Comparator.comparing(Part::file));

    private Restore(BackupFolder folder, Manifest manifest, Ancestry ancestry, Order order, Messages messages)
            throws IOException {
        this.folder = folder;
        this.manifest = manifest;
        this.order = order;
        this.messages = messages;
        this.parts = order.share().of(partsOfChain(folder, manifest, ancestry));
        this.damageOfAncestors = ancestry.damage(manifest.backup());
    }

    /** Leaves out the ancestors without a manifest. */
    private static List<ChainPart> partsOfChain(BackupFolder folder, Manifest manifest, Ancestry ancestry)
            throws IOException {
        List<Header.Ancestor> ancestors = manifest.backup().ancestors();
        List<ChainPart> parts = new ArrayList<>();
        for (int generation = 0; generation < ancestors.size(); generation++) {
            Optional<Summary> found = ancestry.find(ancestors.get(generation))
                    .filter(any -> any.contents().isPresent());
            if (found.isPresent()) {
                BackupFolder older =
                        new BackupFolder(folder.destination(), found.get().name());
                for (Part part : older.manifest().map(Manifest::parts).orElse(List.of())) {
                    parts.add(new ChainPart(older, generation, part));
                }
            }
        }
        manifest.parts().forEach(part -> parts.add(new ChainPart(folder, ancestors.size(), part)));
        return parts;
    }

    /** @throws IOException if the destination has no such backup, or the backup cannot be restored */
    public static Restore of(
            Destination destination, BackupChoice choice, Order order, InstantSource clock, Messages messages)
            throws IOException {
        Catalog catalog = new Catalog(destination, clock, messages);
        Summary found = find(catalog, destination, choice, clock.instant(), messages);
        BackupFolder folder = new BackupFolder(destination, found.name());
        boolean isIncremental = found.header().flatMap(Header::base).isPresent();
        if (isIncremental && found.name().isEmpty()) {
            throw new IOException("the backup " + folder.shown() + " is incremental, and needs the backups beside it;"
                    + " give the place that holds them as --from, and its folder as --name");
        }
        Ancestry ancestry = new Ancestry(isIncremental ? catalog.folders() : List.of());
        Summary backup = ancestry.judged(found);
        String problem = PrintableText.all(backup.problem().orElse(""));
        if (backup.state() == Summary.State.DAMAGED
                && (!order.skipsDamaged() || backup.contents().isEmpty())) {
            throw damage(
                    folder,
                    problem + "; nothing was restored"
                            + (backup.contents().isPresent() ? "" : "; --name chooses another backup"),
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
        return new Restore(folder, manifest, ancestry, order, messages);
    }

    private static Summary find(
            Catalog catalog, Destination destination, BackupChoice choice, Instant now, Messages messages)
            throws IOException {
        if (choice.name().isPresent()) {
            return catalog.find(choice.name().get())
                    .orElseThrow(() -> new IOException("there is no backup "
                            + destination.shown(choice.name().get()) + "; " + Catalog.listAdvice(destination)));
        }
        Optional<Summary> top = catalog.top();
        if (top.isPresent() && choice.before().isEmpty()) {
            return top.get();
        }
        return choice.newest(top.isPresent() ? List.of(top.get()) : catalog.all(), destination, now, messages::warn);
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
                + manifest.text();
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
        RestoreMarker.begin(folder, target.name(), target.clusterId(), order.share(), order.prefix());
        longLines = new LongLines(store::awaitRoom);
        read(store::isStopped, file -> store.add(file, KEYS_PER_TURN));
    }

    /**
     * Records that the store has all keys, so that the backup is no longer needed for this restore. A restore of all
     * keys also replaces the unfinished restores of other backups into this store.
     */
    public void end(Target target) {
        List<String> folders = List.of(folder.name());
        if (order.prefix().isEmpty()
                && order.share().equals(Share.ALL)
                && !folder.name().isEmpty()) {
            try {
                folders = Stream.concat(folders.stream(), folder.destination().folders().stream())
                        .distinct()
                        .toList();
            } catch (IOException e) {
                // Their markers expire.
            }
        }
        for (String name : folders) {
            RestoreMarker.end(
                    new BackupFolder(folder.destination(), name), target.clusterId(), order.share(), order.prefix());
        }
    }

    /**
     * Reads all keys, and the key list. Only the next backup needs the key list of a full one. A file that was repaired
     * no longer counts as damaged.
     */
    public void verify() throws IOException, InterruptedException {
        read(() -> false, file -> file.skip(KEYS_PER_TURN));
        List<Part> pieces = order.share().of(KeyList.Piece.parts(manifest.keyList()));
        Parallel.forEach(pieces, partsAtOnce(), piece -> {
            try (FileChannel channel = folder.open(piece)) {
                piece.requireIn(channel);
            } catch (IOException e) {
                failed(folder, piece, e);
            }
        });
        if (!hasFailed) {
            folder.withdrawDamage(pieces);
            for (BackupFolder holder :
                    parts.stream().map(ChainPart::folder).distinct().toList()) {
                holder.withdrawDamage(parts.stream().map(ChainPart::part).toList());
            }
        }
    }

    /** @throws IOException if parts were skipped, or the chain lacks keys of the key list */
    public void requireWhole() throws IOException {
        if (manifest.backup().base().isPresent()) {
            long lacking = order.share().equals(Share.ALL) ? manifest.contents().keys() - keysCurrent.get() : 0;
            Optional<String> fault = damaged.values().stream().findFirst().or(() -> damageOfAncestors);
            if (fault.isPresent() || lacking != 0) {
                throw damage(
                        folder,
                        fault.orElse("its key list does not fit the parts of its chain")
                                + (lacking > 0 ? "; " + CountText.of(lacking, "key") + " could not be read" : ""),
                        false);
            }
        } else if (!damaged.isEmpty()) {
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

    private int partsAtOnce() {
        boolean isIncremental = manifest.backup().base().isPresent();
        return PartOrder.atOnce(Runtime.getRuntime().availableProcessors(), isIncremental);
    }

    private void read(BooleanSupplier isStopped, Turn keys) throws IOException, InterruptedException {
        long total =
                Math.max(1, parts.stream().mapToLong(each -> each.part().keys()).sum());
        ProgressLine line = new ProgressLine(messages::progress);
        LongConsumer progress = all -> line.show(all, Optional.of(all / (double) total));
        Parallel.forEach(PartOrder.spread(parts, each -> each.part().sha256()), partsAtOnce(), part -> {
            if (isStopped.getAsBoolean()) {
                return;
            }
            try (FileChannel channel = part.folder().open(part.part())) {
                part.part().requireIn(channel);
                read(channel, part, isStopped, keys, progress);
            } catch (UncheckedIOException e) { // from the key list
                throw new IOException(e.getMessage(), e);
            } catch (IOException e) {
                failed(part.folder(), part.part(), e);
            }
        });
    }

    /** Returns if the restore goes on without this file. */
    private void failed(BackupFolder holder, Part file, IOException cause) throws IOException {
        hasFailed = true;
        boolean isInterrupted = Thread.currentThread().isInterrupted();
        if (!(cause instanceof DamagedFile) && !order.skipsUnreadable()) {
            throw cause;
        } else if (cause instanceof DamagedFile && !isInterrupted && hasItsLength(holder, file)) {
            holder.noteDamage(String.valueOf(cause.getMessage()));
        }
        String fault =
                (holder.equals(folder) ? "" : "its ancestor " + PrintableText.all(holder.name()) + " is damaged: ")
                        + cause.getMessage();
        if (!order.skipsDamaged() || isInterrupted) {
            throw damage(folder, fault, true);
        } else if (holder.equals(folder) && !manifest.needed().contains(file)) {
            messages.warn(fault + "; a restore does not need it, but the next backup does");
        } else if (damaged.put(file, fault) == null) {
            messages.warn(fault);
        }
    }

    /** Every command sees that a file is missing or has another length, and that it is back. */
    private static boolean hasItsLength(BackupFolder holder, Part file) throws IOException {
        return BackupFolder.damage(List.of(file), holder.files()).isEmpty();
    }

    /** Accepts the keys of a part that no later backup of the chain has copied again, or found deleted. */
    private Predicate<Key> currentKeysOf(ChainPart part) {
        boolean isNewest = part.folder().equals(folder);
        KeyList list = new KeyList(folder, manifest.keyList(), (piece, cause) -> failed(folder, piece, cause));
        return key -> {
            try {
                boolean isCurrent = isNewest
                        || list.find(key)
                                .filter(entry -> entry.generation() == part.generation())
                                .isPresent();
                keysCurrent.addAndGet(isCurrent ? 1 : 0);
                return isCurrent;
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        };
    }

    private void read(
            FileChannel channel, ChainPart ofChain, BooleanSupplier isStopped, Turn keys, LongConsumer progress)
            throws IOException, InterruptedException {
        Part part = ofChain.part();
        long count;
        try (ExportFile file = new ExportFile(
                longLines.inTurns(new ZstdInputStreamNoFinalizer(new ChannelInput(channel))),
                order.prefix(),
                currentKeysOf(ofChain))) {
            for (boolean hasMore = true; hasMore; ) {
                if (isStopped.getAsBoolean()) {
                    return;
                }
                long before = file.keysRead();
                try {
                    hasMore = keys.take(file);
                } finally {
                    longLines.endTurn();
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
                + (canSkip
                        ? "; choose an older backup with --name, or restore the other parts with --skip-damaged"
                        : ""));
    }
}
