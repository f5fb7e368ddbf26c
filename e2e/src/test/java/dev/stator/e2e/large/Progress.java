package dev.stator.e2e.large;

import java.util.Locale;

/** Prints what the benchmark does, with the time of day, to standard error. */
public final class Progress {
    private Progress() {}

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency of this module
    public static void say(String format, Object... values) {
        System.err.printf(
                Locale.ROOT, "%tT %s%n", System.currentTimeMillis(), String.format(Locale.ROOT, format, values));
    }
}
