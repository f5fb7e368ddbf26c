package dev.stator.client;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * How long operations wait for a store that is unavailable, or for a gateway's rate limit, after their timeout.
 *
 * @param limit counted from the start of an operation, or of an outage in which the store serves nothing
 * @param warn gets a line when an outage lasts several seconds. It runs on the client's event loop, and must not block
 */
public record Patience(Duration limit, Consumer<String> warn) {
    /** Each operation ends with its timeout. */
    public static final Patience NONE = new Patience(Duration.ZERO, line -> {});

    public Patience {
        if (limit.isNegative() || limit.toDays() > 0) {
            throw new IllegalArgumentException("patience is less than a day and not negative, not " + limit);
        }
    }
}
