package dev.stator.ring.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses times as RFC 3339, HTTP and databases write them. A time without a zone is not guessed. Pure. */
public final class Times {
    private static final Pattern NUMERIC = Pattern.compile("(?<day>[-0-9]{10})[T ](?<minute>\\d\\d:\\d\\d)"
            + "(?<second>:[0-9.,]+)? ?(?:Z|UTC|GMT|(?<hours>[-+]\\d\\d):?(?<minutes>\\d\\d)?(?: [A-Z]+)?)");

    private Times() {}

    public static Optional<Instant> parse(String text) {
        String upper = text.strip().toUpperCase(Locale.ROOT);
        Matcher time = NUMERIC.matcher(upper);
        try {
            return Optional.of(
                    time.matches()
                            ? Instant.parse(rfc3339(time))
                            : DateTimeFormatter.RFC_1123_DATE_TIME.parse(upper.replace("UTC", "GMT"), Instant::from));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static String rfc3339(Matcher time) {
        String second = part(time, "second", ":00").replace(',', '.');
        String zone = part(time, "hours", "+00") + ":" + part(time, "minutes", "00");
        return time.group("day") + "T" + time.group("minute") + second + zone;
    }

    private static String part(Matcher time, String name, String absent) {
        return Optional.ofNullable(time.group(name)).orElse(absent);
    }
}
