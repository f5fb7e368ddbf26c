package dev.stator.e2e.soak;

import dev.stator.ring.Key;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;

/**
 * A key that several clients write at once, with its {@link SharedHistory}. Any thread may call it, and holds the lock
 * of this object while it uses the history.
 */
abstract sealed class SharedKey implements CheckedKey permits SharedCart, SharedValue {
    static final String SOURCE = "shared keys";

    final SharedHistory history = new SharedHistory();
    private final Key key;

    SharedKey(Key key) {
        this.key = key;
    }

    final Key key() {
        return key;
    }

    final synchronized void end(Write write) {
        history.end(write);
    }

    final void reportUnwritten(Version version, Reading reading, Findings findings) {
        findings.add(Finding.WRONG_VALUE, reading.source(), key + " begins with " + version.beginning());
    }

    /** A lost item is missing in each later reading too, so a finding describes only its newest item. */
    final void report(Map<Finding, SortedSet<Long>> judged, Set<Long> shown, Reading reading, Findings findings) {
        judged.forEach((finding, items) -> findings.add(
                finding,
                reading.source(),
                key + " shows " + shown + " in " + reading.region() + " at "
                        + Instant.ofEpochMilli(reading.stateFromMillis()) + "; this concerns #" + items.last()
                        + " and " + (items.size() - 1) + " earlier items" + history.describe(items.last())));
    }
}
