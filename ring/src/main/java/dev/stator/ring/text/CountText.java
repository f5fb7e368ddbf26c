package dev.stator.ring.text;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** Words counts, sizes and times for people. Pure. */
public final class CountText {
    private static final List<String> UNITS = List.of("bytes", "KiB", "MiB", "GiB", "TiB", "PiB");

    private CountText() {}

    /** Returns, for example, "1 part" or "2,000 parts". */
    public static String of(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    /** Returns, for example, "512 bytes", "3.0 GiB" or "120 GiB". */
    public static String bytes(long bytes) {
        return scaled((double) bytes, 0, 100);
    }

    /** Returns, for example, "0.5 KiB" or "120.0 GiB". */
    public static String bytesWithDecimal(long bytes) {
        return scaled(bytes / 1024.0, 1, Double.MAX_VALUE);
    }

    private static String scaled(double size, int unit, double decimalBelow) {
        return size >= 1024 && unit < UNITS.size() - 1
                ? scaled(size / 1024, unit + 1, decimalBelow)
                : String.format(
                        Locale.ROOT, unit > 0 && size < decimalBelow ? "%.1f %s" : "%.0f %s", size, UNITS.get(unit));
    }

    public static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
