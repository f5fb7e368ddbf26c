package dev.stator.cli.backup;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** Words the counts and times of backups. Pure. */
public final class CountText {
    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB");

    private CountText() {}

    /** Returns, for example, "1 part" or "2,000 parts". */
    static String of(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    static String of(Summary.Contents contents) {
        return of(contents.keys(), "key") + ", " + bytes(contents.bytes()) + " in " + of(contents.parts(), "part");
    }

    public static String bytes(long bytes) {
        double size = bytes / 1024.0;
        int unit = 0;
        for (; size >= 1024 && unit < UNITS.size() - 1; unit++) {
            size /= 1024;
        }
        return String.format(Locale.ROOT, "%.1f %s", size, UNITS.get(unit));
    }

    public static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
