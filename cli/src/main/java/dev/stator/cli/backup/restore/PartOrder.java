package dev.stator.cli.backup.restore;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Decides which parts a restore reads at the same time. The keys of a part are neighbours on the ring, so they go to
 * one partition at a time, which has one coordinator and one thread on each of its nodes. Pure.
 */
final class PartOrder {
    private static final int AT_ONCE_MIN = 4;

    /** Each part takes some MiB of heap, and from a bucket up to 64 MiB of temporary space. */
    private static final int AT_ONCE_MAX = 8;

    private PartOrder() {}

    /** @param isIncremental whether each part also needs a piece of the key list in the heap */
    static int atOnce(int processors, boolean isIncremental) {
        return isIncremental ? AT_ONCE_MIN : Math.clamp(processors, AT_ONCE_MIN, AT_ONCE_MAX);
    }

    /** A manifest lists the parts of a range in a row. The order of their checksums is independent of the ring. */
    static <T> List<T> spread(List<T> parts, Function<T, String> checksum) {
        return parts.stream().sorted(Comparator.comparing(checksum)).toList();
    }
}
