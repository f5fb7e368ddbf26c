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

    /** Returns how many keys of the earlier backup the later one lacks if these are that many, and otherwise 0. */
    long between(Summary earlier, Summary later) throws IOException;

    /** Returns the loss for which an earlier run has spared the backup, or 0. */
    long noted(Summary earlier) throws IOException;

    /** Returns how many keys have not expired and are in none of the later backups. Is empty if damage hides that. */
    OptionalLong onlyIn(Summary earlier, List<Summary> later) throws IOException;

    /**
     * Returns how many keys the newest backup lacks if the earlier one is much fuller, and otherwise 0. Keys that
     * others have replaced little by little are no loss, as in ordinary use. So the keys were lost at once, or the
     * number of keys has fallen as much.
     *
     * <p>A key is back if any later backup has it, since ordinary use deletes restored keys too.
     *
     * @param next the backup that follows the earlier one
     * @param later those that may have the lost keys again
     * @param keysMax of the later backups that count as a substitute
     */
    default long since(Summary earlier, Summary next, Summary newest, List<Summary> later, long keysMax)
            throws IOException {
        boolean hasShrunk = isMuch(earlier.keys() - keysMax, earlier.keys());
        long atOnce = between(earlier, next);
        long lacked = next.equals(newest) ? atOnce : hasShrunk || atOnce > 0 ? between(earlier, newest) : 0;
        if (lacked > 0) {
            return lacked;
        }
        long noted = noted(earlier);
        long loss = noted > 0 ? noted : atOnce;
        long missing = loss == 0 ? 0 : onlyIn(earlier, later).orElse(loss);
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
