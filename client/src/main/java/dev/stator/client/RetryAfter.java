package dev.stator.client;

import io.netty.handler.codec.DateFormatter;
import java.util.Date;
import java.util.concurrent.TimeUnit;

/** Reads the header {@code Retry-After} of a 429 or 503 (RFC 9110 §10.2.3). */
final class RetryAfter {
    private static final long SECONDS_MAX = TimeUnit.DAYS.toSeconds(365);

    private RetryAfter() {}

    /** Returns the seconds to wait; 0 without a valid header. A date counts by the server's clock, if it is known. */
    @SuppressWarnings("JavaUtilDate") // Netty's parser returns one
    static long seconds(Answer answer) {
        String text = answer.header("retry-after").strip();
        if (text.isEmpty() || answer.status() != 429 && answer.status() != 503) {
            return 0;
        } else if (text.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return text.length() > 18 ? SECONDS_MAX : Math.min(SECONDS_MAX, Long.parseLong(text));
        }
        Date then = DateFormatter.parseHttpDate(text);
        Date sent = DateFormatter.parseHttpDate(answer.header("date"));
        long millis = then == null ? 0 : then.getTime() - (sent == null ? System.currentTimeMillis() : sent.getTime());
        return Math.max(0, Math.min(SECONDS_MAX, (millis + 999) / 1_000));
    }
}
