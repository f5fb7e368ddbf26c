package dev.stator.cli.text;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Shows how far a command is, a few times a second. Any thread. */
public final class ProgressLine {
    private static final long PAUSE_NANOS = 250_000_000;

    private final Consumer<String> show;
    private final long begunNanos = System.nanoTime();
    private long shownNanos = begunNanos;

    public ProgressLine(Consumer<String> show) {
        this.show = show;
    }

    /** @param fraction how much is done, from 0 to 1, where the end is known */
    public synchronized void show(long keys, Optional<Double> fraction) {
        long now = System.nanoTime();
        if (now - shownNanos >= PAUSE_NANOS) {
            shownNanos = now;
            String percent = fraction.map(part -> String.format(Locale.ROOT, "%.0f %%, ", 100 * part))
                    .orElse("");
            show.accept(String.format(
                    Locale.ROOT, "%s%,d keys, %,.0f a second", percent, keys, keys * 1e9 / (now - begunNanos)));
        }
    }
}
