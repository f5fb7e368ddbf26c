package dev.stator.cli.formats;

import java.io.IOException;
import java.util.Optional;

/** Reads the keys of a file in one format. */
interface Lines {
    /**
     * Returns the next key or mistake; empty at the end.
     *
     * @throws IOException if the rest of the file cannot be read
     */
    Optional<Line> next() throws IOException;

    /** Names the place of a {@link Line#number} in messages. */
    default String place(long number) {
        return "line " + number;
    }
}
