package dev.stator.cli.backup.catalog;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * Tells whether a backup is much fuller than a later one (docs/reference/BACKUP-RULES.md): the later one lacks more
 * than a fifth of its keys, and at least ten or all. It counts as much fuller from then on, until nearly all of that
 * loss is back or has expired.
 */
public interface Losses {
    /** Small stores lose a fifth of their keys in ordinary use. */
    int LOST_KEYS_MIN = 10;

    /** A loss has ended when at most one of so many lost keys is still missing. */
    int LOST_PER_MISSING_KEY = 20;

    /** Returns how many keys of the earlier backup the later one lacks, or 0 unless that {@link #isMuch}. */
    long between(Summary earlier, Summary later) throws IOException;

    /** Returns the loss for which an earlier run has spared the backup, or 0. */
    long noted(Summary earlier) throws IOException;

    /** Returns how many keys have not expired and are in none of the later backups. Is empty if damage hides that. */
    OptionalLong onlyIn(Summary earlier, List<Summary> later) throws IOException;

    /**
     * The backups that an earlier one is compared with.
     *
     * @param next the one that follows it
     * @param substitutes those that may have its lost keys again
     * @param keysMax the number of keys of the largest substitute
     */
    record Successors(Summary next, Summary newest, List<Summary> substitutes, long keysMax) {}

    /** Returns how many keys are missing if the earlier backup is much fuller, and otherwise 0. */
    default long since(Summary earlier, Successors successors) throws IOException {
        long lostAtOnce = between(earlier, successors.next());
        long lackedByNewest = lackedByNewest(earlier, successors, lostAtOnce);
        return lackedByNewest > 0 ? lackedByNewest : notBackYet(earlier, successors, lostAtOnce);
    }

    /**
     * Keys that others have replaced little by little are no loss, as in ordinary use. So the newest backup is compared
     * only if keys were lost at once, or if the number of keys has fallen as much.
     */
    private long lackedByNewest(Summary earlier, Successors successors, long lostAtOnce) throws IOException {
        if (successors.next().equals(successors.newest())) {
            return lostAtOnce;
        }
        boolean hasShrunk = isMuch(earlier.keys() - successors.keysMax(), earlier.keys());
        return hasShrunk || lostAtOnce > 0 ? between(earlier, successors.newest()) : 0;
    }

    /**
     * A loss lasts until nearly all of it is back. A key is back if any later backup has it, since ordinary use deletes
     * restored keys too.
     */
    private long notBackYet(Summary earlier, Successors successors, long lostAtOnce) throws IOException {
        long noted = noted(earlier);
        long loss = noted > 0 ? noted : lostAtOnce;
        if (loss == 0) {
            return 0;
        }
        long missing = onlyIn(earlier, successors.substitutes()).orElse(loss);
        return LOST_PER_MISSING_KEY * missing > loss ? missing : 0;
    }

    /** Compares the numbers of keys, which is all that a backup with a damaged file tells. */
    static long byCounts(Summary earlier, Summary later) {
        long lost = earlier.keys() - later.keys();
        return isMuch(lost, earlier.keys()) ? lost : 0;
    }

    static boolean isMuch(long lost, long keys) {
        return 5 * lost > keys && (lost >= LOST_KEYS_MIN || lost == keys);
    }
}
