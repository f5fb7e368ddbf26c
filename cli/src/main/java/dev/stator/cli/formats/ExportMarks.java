package dev.stator.cli.formats;

import java.util.Locale;
import java.util.Optional;

/**
 * Tells a whole export from a part of one. The first key of an export has the field {@code exportStart}, and the last
 * has the number of keys in {@code exportKeys}. They are fields, so that each line is a key. They are only counted, so
 * exports may be sorted and joined. A file without them passes.
 */
public final class ExportMarks {
    private static final String START = "exportStart";
    private static final String KEYS = "exportKeys";

    private long unended;
    private long exported;
    private long found;

    /** Adds its marks to the line of a key, whose number is counted from 1. */
    public static String marked(String line, long number, boolean isLast) {
        String marks = (number == 1 ? ",\"" + START + "\":true" : "") + (isLast ? ",\"" + KEYS + "\":" + number : "");
        return marks.isEmpty() ? line : line.substring(0, line.lastIndexOf('}')) + marks + "}";
    }

    /** Counts a key, and takes its marks. */
    void count(JsonFields entry) {
        found++;
        if (entry.take(START).isPresent()) {
            unended++;
        }
        entry.take(KEYS).ifPresent(keys -> {
            unended--;
            exported += keys.asLong();
        });
    }

    /** Returns what is missing after all keys are counted. */
    Optional<String> gap() {
        if (unended > 0) {
            return Optional.of("the export is incomplete: its end is missing, so it was cut off or filtered");
        }
        return found < exported
                ? Optional.of(String.format(
                        Locale.ROOT, "the export is incomplete: the file has %,d of its %,d keys", found, exported))
                : Optional.empty();
    }
}
