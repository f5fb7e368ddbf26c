package dev.stator.node.http.key;

import dev.stator.node.http.message.Refused;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a time of day in a header: RFC 3339, an HTTP date, or seconds or milliseconds since 1970. */
final class TimeText {
    private static final Pattern MILLIS = Pattern.compile("\\d{13}");
    private static final Pattern SECONDS = Pattern.compile("\\d{10}(\\.\\d+)?");

    /** Also as date(1), Python, Go and SQL print it. A time without a zone could mean any hour, and is refused. */
    private static final Pattern RFC_3339 =
            Pattern.compile("([\\d-]{10})[T ]([\\d:.,]+) ?(?:Z|UTC|GMT|([+-]\\d\\d):?(\\d\\d)?(?: [A-Z]+)?)");

    private TimeText() {}

    /** @return milliseconds since 1970 */
    static long parse(String header, String text) throws Refused {
        if (MILLIS.matcher(text).matches()) {
            return Long.parseLong(text);
        } else if (SECONDS.matcher(text).matches()) {
            return Math.round(Double.parseDouble(text) * 1000);
        }
        try {
            return date(text.toUpperCase(Locale.ROOT)).toInstant().toEpochMilli();
        } catch (DateTimeException e) {
            throw Refused.badRequest(header + " must be a time with its zone, like 2030-03-04T10:00:00Z or "
                    + "Mon, 04 Mar 2030 10:00:00 GMT, or seconds or milliseconds since 1970, not '" + text + "'");
        }
    }

    private static OffsetDateTime date(String text) {
        Matcher parts = RFC_3339.matcher(text);
        if (!parts.matches()) {
            return OffsetDateTime.parse(text.replace("UTC", "GMT"), DateTimeFormatter.RFC_1123_DATE_TIME);
        }
        String zone =
                parts.group(3) == null ? "Z" : parts.group(3) + ':' + (parts.group(4) == null ? "00" : parts.group(4));
        return OffsetDateTime.parse(parts.group(1) + 'T' + parts.group(2).replace(',', '.') + zone);
    }
}
