package dev.stator.cli.backup.catalog;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.stator.cli.backup.destination.ChannelInput;
import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.format.BackupFolder;
import dev.stator.cli.backup.format.DamagedFile;
import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.KeyList;
import dev.stator.cli.backup.format.Manifest;
import dev.stator.cli.backup.format.Part;
import dev.stator.cli.formats.ExportFile;
import dev.stator.cli.text.PrintableText;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Finds the keys of a backup that a later backup or the store lacks:
 *
 * <ol>
 *   <li>It takes the first keys of the earlier backup in the order of the ring. That order is by hash, so they are a
 *       uniform sample of a large backup, and all keys of a small one.
 *   <li>It reads the later keys up to the last of these, and strikes each one off.
 *   <li>If many are left, it reads their versions from the chain, since a key that has expired is no loss.
 * </ol>
 *
 * So it reads only the start of each list, however many keys the store has. A backup without a key list is read from
 * its parts. One thread.
 */
public final class KeyComparison implements Losses {
    private static final int SAMPLE_KEYS_MAX = 10_000;

    /** A backup with large values has a smaller sample, whose values have about this size. */
    private static final double SAMPLE_BYTES = 256 << 20;

    private static final int SAMPLE_KEYS_MIN = 500;

    /** So many of the last backups are searched for a sudden loss of keys. */
    private static final int SEARCHED_BACKUPS_MAX = Ancestry.CHAIN_BACKUPS_MAX;

    private static final int FULLER_NAMED_MAX = 3;

    /** Shows keys to a visitor in the order of the ring, until it returns false. */
    public interface Keys {
        void forEach(Predicate<Key> visitor) throws IOException;
    }

    /** A backup that is much fuller than the newest, which lacks so many of its keys. */
    public record Fuller(Summary backup, long lostKeys) {}

    private final Destination destination;
    private final Ancestry ancestry;
    private final Instant now;

    public KeyComparison(Destination destination, List<Summary> all, Instant now) {
        this.destination = destination;
        this.ancestry = new Ancestry(all);
        this.now = now;
    }

    /**
     * Returns the last backups that are much fuller than the newest, the latest first. A file that cannot be read stops
     * neither a backup nor a restore.
     *
     * @param ended the oldest first
     */
    public List<Fuller> fullerThanLast(List<Summary> ended) {
        List<Summary> known =
                ended.stream().filter(each -> each.contents().isPresent()).toList();
        List<Fuller> fuller = new ArrayList<>();
        int last = known.size() - 1;
        long keysMax = 0;
        for (int i = last - 1; i >= 0 && fuller.size() < FULLER_NAMED_MAX; i--) {
            Summary each = known.get(i);
            keysMax = Math.max(keysMax, known.get(last).keys());
            if (last - i <= SEARCHED_BACKUPS_MAX || Losses.isMuch(each.keys() - keysMax, each.keys())) {
                long lost = sinceOrByCounts(each, known.subList(i + 1, last + 1), keysMax);
                if (lost > 0) {
                    fuller.add(new Fuller(each, lost));
                    keysMax = Math.max(keysMax, each.keys());
                }
            }
        }
        return fuller;
    }

    private long sinceOrByCounts(Summary earlier, List<Summary> later, long keysMax) {
        Summary newest = later.getLast();
        try {
            return since(earlier, new Successors(later.get(0), newest, later, keysMax));
        } catch (IOException e) {
            return Losses.isMuch(earlier.keys() - keysMax, earlier.keys()) ? Losses.byCounts(earlier, newest) : 0;
        }
    }

    @Override
    public long noted(Summary earlier) throws IOException {
        return new BackupFolder(destination, earlier.name()).notedLoss();
    }

    @Override
    public OptionalLong onlyIn(Summary earlier, List<Summary> later) throws IOException {
        Keys ofAny = visitor -> {
            for (Summary each : later) {
                if (each.state() == Summary.State.COMPLETE) {
                    keysOf(each).forEach(visitor);
                }
            }
        };
        try {
            return earlier.state() == Summary.State.COMPLETE
                    ? OptionalLong.of(lackedBy(ofAny, earlier, (lost, keys) -> lost > 0))
                    : OptionalLong.empty();
        } catch (DamagedFile e) {
            return OptionalLong.empty();
        }
    }

    @Override
    public long between(Summary earlier, Summary later) throws IOException {
        if (earlier.state() != Summary.State.COMPLETE || later.state() != Summary.State.COMPLETE) {
            return Losses.byCounts(earlier, later);
        }
        boolean isBase =
                later.header().flatMap(Header::base).equals(earlier.header().map(Header::asAncestor));
        long unchanged = isBase ? later.keys() - later.contents().orElseThrow().copiedKeys() : 0;
        try {
            return Losses.isMuch(earlier.keys() - unchanged, earlier.keys()) ? lackedBy(keysOf(later), earlier) : 0;
        } catch (DamagedFile e) {
            return Losses.byCounts(earlier, later);
        }
    }

    /** Returns what {@link #between} does, for any later keys and a complete backup. */
    public long lackedBy(Keys later, Summary earlier) throws IOException {
        return lackedBy(later, earlier, Losses::isMuch);
    }

    /** @param isMuch tells whether so many lost keys of so many in the sample matter */
    private long lackedBy(Keys later, Summary earlier, BiPredicate<Integer, Integer> isMuch) throws IOException {
        List<Summary> chain = ancestry.chainOf(earlier);
        long bytes = chain.stream()
                .flatMap(each -> each.contents().stream())
                .mapToLong(Manifest.Contents::copiedBytes)
                .sum();
        double keysMax =
                Math.min(SAMPLE_KEYS_MAX, Math.max(SAMPLE_KEYS_MIN, SAMPLE_BYTES * earlier.keys() / (bytes + 1)));
        NavigableSet<Key> lacking = new TreeSet<>(KeyList::compare);
        keysOf(earlier).forEach(key -> {
            lacking.add(key);
            return lacking.size() < keysMax;
        });
        if (lacking.isEmpty()) {
            return 0;
        }
        int sampled = lacking.size();
        Key end = lacking.last();
        Predicate<Key> isSampled = key -> sampled == earlier.keys() || KeyList.compare(key, end) <= 0;
        later.forEach(key -> {
            lacking.remove(key);
            return !lacking.isEmpty() && isSampled.test(key);
        });
        int lost = lacking.size();
        int expired = 0;
        // The newest part that has a key has its versions.
        for (int i = chain.size() - 1;
                i >= 0 && !lacking.isEmpty() && isMuch.test(lost - expired, sampled - expired);
                i--) {
            expired += readParts(chain.get(i), key -> !lacking.isEmpty() && isSampled.test(key), lacking::remove);
        }
        return isMuch.test(lost - expired, sampled - expired) ? (lost - expired) * earlier.keys() / sampled : 0;
    }

    private Keys keysOf(Summary backup) {
        return visitor -> {
            if (backup.contents().orElseThrow().hasKeyList()) {
                new KeyList(
                                new BackupFolder(destination, backup.name()),
                                manifest(backup).keyList(),
                                (piece, cause) -> {
                                    throw cause;
                                })
                        .forEach(visitor);
            } else {
                readParts(backup, visitor, key -> false);
            }
        };
    }

    /** Shows the keys of a backup's own parts to the visitor, and returns how many of the wanted ones have expired. */
    private int readParts(Summary backup, Predicate<Key> visitor, Predicate<Key> isWanted) throws IOException {
        AtomicBoolean goesOn = new AtomicBoolean(true);
        Predicate<Key> visit = key -> {
            goesOn.set(visitor.test(key));
            return isWanted.test(key);
        };
        int expired = 0;
        for (Part part : manifest(backup).parts()) {
            try (FileChannel channel = new BackupFolder(destination, backup.name()).open(part)) {
                part.requireIn(channel);
                try (ExportFile file =
                        new ExportFile(new ZstdInputStreamNoFinalizer(new ChannelInput(channel)), "", visit)) {
                    while (goesOn.get() && !file.isEnd()) {
                        expired += file.nextHasExpired(now) ? 1 : 0;
                    }
                }
            }
            if (!goesOn.get()) {
                break;
            }
        }
        return expired;
    }

    private Manifest manifest(Summary backup) throws IOException {
        return new BackupFolder(destination, backup.name())
                .manifest()
                .orElseThrow(() -> new DamagedFile(PrintableText.all(backup.name()) + " has been deleted"));
    }
}
