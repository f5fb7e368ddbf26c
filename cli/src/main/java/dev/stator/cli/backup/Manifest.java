package dev.stator.cli.backup;

import java.time.Instant;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The contents of a backup. It is written last, so a backup without it is incomplete.
 *
 * @param keys in all parts
 * @param bytes of all parts
 */
record Manifest(Header backup, Instant ended, long keys, long bytes, List<Part> parts) {
    Manifest {
        parts = List.copyOf(parts);
        if (keys != sum(parts, Part::keys) || bytes != sum(parts, Part::bytes)) {
            throw new IllegalArgumentException("its parts do not add up to its counts");
        }
    }

    static Manifest of(Header backup, Instant ended, List<Part> parts) {
        return new Manifest(backup, ended, sum(parts, Part::keys), sum(parts, Part::bytes), parts);
    }

    static long sum(List<Part> parts, ToLongFunction<Part> count) {
        return parts.stream().mapToLong(count).sum();
    }

    Summary.Contents contents() {
        return new Summary.Contents(ended, keys, bytes, parts.size());
    }
}
