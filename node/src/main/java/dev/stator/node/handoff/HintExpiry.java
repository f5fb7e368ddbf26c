package dev.stator.node.handoff;

import dev.stator.node.port.Storage;
import dev.stator.node.port.Timers;
import dev.stator.node.version.Mark;
import org.jspecify.annotations.Nullable;

/**
 * Drops hints that have been BEST_EFFORT for long enough (PROTOCOL §5): W owners have the write, and repair the others.
 * A COUNTED hint never expires. Whenever another unit of {@link AwakeTime} is full, this goes through the whole book,
 * one page at a time.
 */
final class HintExpiry {
    /** A hint expires after more units than this: 3 hours by default. */
    static final int UNITS = 18;

    private static final Storage.PageLimit PAGE = new Storage.PageLimit(256, 1 << 20);
    private static final long PAUSE_MILLIS = 1_000;

    private final HintBook book;
    private final AwakeTime awake;
    private final Timers timers;
    private boolean isPassing;

    HintExpiry(HintBook book, AwakeTime awake, Timers timers) {
        this.book = book;
        this.awake = awake;
        this.timers = timers;
    }

    static boolean isExpired(Mark mark, long unitsNow) {
        return mark instanceof Mark.Hint hint && !hint.isCounted() && unitsNow - hint.weakSince() > UNITS;
    }

    void pass() {
        if (!isPassing && book.isLoaded() && book.weakHints() > 0) {
            isPassing = true;
            scan(book.partitionFrom(0), null);
        }
    }

    private void scan(@Nullable Integer partition, Storage.@Nullable Entry after) {
        if (partition == null) {
            isPassing = false;
            return;
        }
        book.scan(partition, after == null ? null : after.key(), PAGE, scan -> {
            Storage.Entry last = null;
            boolean isLast = true; // the next pass reads it again
            if (scan instanceof Storage.Scan.Page page) {
                isLast = page.isLast();
                for (Storage.Entry entry : page.entries()) {
                    last = entry;
                    if (entry.record() instanceof Storage.Lookup.Found found
                            && isExpired(found.record().mark(), awake.units())) {
                        book.expire(entry.key(), awake.units());
                    }
                }
            }
            Storage.Entry behind = isLast ? null : last;
            Integer next = isLast ? book.partitionFrom(partition + 1) : partition;
            timers.after(PAUSE_MILLIS, () -> scan(next, behind));
        });
    }
}
