package dev.stator.cli.backup.catalog;

import java.util.List;
import java.util.OptionalLong;

/** The losses of backups without files: a backup with more keys has all keys of one with fewer, and none has a note. */
final class CountedLosses implements Losses {
    @Override
    public long between(Summary earlier, Summary later) {
        return Losses.byCounts(earlier, later);
    }

    @Override
    public long noted(Summary earlier) {
        return 0;
    }

    @Override
    public OptionalLong onlyIn(Summary earlier, List<Summary> later) {
        return later.stream()
                .mapToLong(each -> Math.max(0, earlier.keys() - each.keys()))
                .min();
    }
}
