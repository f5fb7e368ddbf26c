package dev.stator.cli.formats;

import dev.stator.cli.text.PrintableText;
import dev.stator.ring.Key;
import java.util.List;

/** A line or row of a file: a key with its versions, or the reason why it is none. */
public sealed interface Line {
    /** The line in which it begins, or its position in a JSON document, counted from 1. */
    long number();

    record Entry(long number, Key key, List<Version> versions) implements Line {
        public Entry {
            versions = List.copyOf(versions);
        }

        /** Returns the size of all values. */
        public long bytes() {
            long bytes = 0;
            for (Version version : versions) {
                bytes += version.value().length;
            }
            return bytes;
        }
    }

    /** @param reason may quote the file: {@link PrintableText} makes it printable */
    record Mistake(long number, String reason) implements Line {}
}
