package dev.stator.cli.backup;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How far the backup of one range is.
 *
 * @param parts hold the keys from the start of the range to the cursor
 * @param after the cursor of the list; empty at its start and at its end
 */
record Checkpoint(List<Part> parts, String after, boolean done) {
    static final Checkpoint START = new Checkpoint(List.of(), "", false);

    Checkpoint {
        parts = List.copyOf(parts);
    }

    /** @param cursor behind the part; empty at the end of the range */
    Checkpoint with(Optional<Part> part, Optional<String> cursor) {
        return new Checkpoint(
                Stream.concat(parts.stream(), part.stream()).toList(), cursor.orElse(""), cursor.isEmpty());
    }
}
