package dev.stator.node.record;

import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one scan tells takers about the records of an arc (PROTOCOL rule 4). A scan shows the applied records of some
 * moment between its start and its answer. So it says nothing of a key that was pending at its start or has been
 * written since, nothing of a key behind the end of its page, and nothing at all after a drop.
 */
final class ScannedArc {
    private final Span span;
    private final Set<Key> changed = new HashSet<>();
    private final Map<Key, Storage.Lookup> entries = new HashMap<>();
    private @Nullable Key upTo; // null: the page reaches the end of the arc
    private boolean isRead;
    private boolean isDropped;

    ScannedArc(Span span) {
        this.span = span;
    }

    void changed(Key key) {
        if (span.contains(key)) {
            changed.add(key);
        }
    }

    void dropped(Span gone) {
        isDropped |= gone.overlaps(span);
    }

    void read(Storage.Scan scan) {
        if (scan instanceof Storage.Scan.Page page) {
            page.entries().forEach(entry -> entries.put(entry.key(), entry.record()));
            upTo = page.resumeAfter().orElse(null);
            isRead = true;
        }
    }

    /** The newest record of the key, whole; null if the scan cannot tell. */
    @Nullable
    StoredRecord record(Key key) {
        boolean isCovered = span.contains(key) && (upTo == null || Storage.SCAN_ORDER.compare(key, upTo) <= 0);
        if (!isRead || isDropped || !isCovered || changed.contains(key)) {
            return null;
        }
        Storage.Lookup entry = entries.get(key);
        if (entry == null) {
            return StoredRecord.ABSENT;
        }
        return entry instanceof Storage.Lookup.Found found ? found.record() : null;
    }

    /** Is it certain that the arc has no record? */
    boolean isEmpty() {
        return isRead && !isDropped && entries.isEmpty() && changed.isEmpty();
    }
}
