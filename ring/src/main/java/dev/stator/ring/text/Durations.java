package dev.stator.ring.text;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations as users type them: a whole number and its unit, such as {@code 500ms} or {@code 12h}. */
public final class Durations {
    private static final Pattern FORM = Pattern.compile("([0-9]+)(ms|s|m|h|d)");

    private Durations() {}

    public static Optional<Duration> parse(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long unitMillis = switch (matcher.group(2)) {
            case "ms" -> 1;
            case "s" -> 1_000;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            default -> 86_400_000;
        };
        return Optional.of(Duration.ofMillis((long) (Double.parseDouble(matcher.group(1)) * unitMillis))); // saturates
    }
}
