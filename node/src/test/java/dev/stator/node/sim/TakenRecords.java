package dev.stator.node.sim;

import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Checks the records of {@link RunRaces} (PROTOCOL rule 4):
 *
 * <ol>
 *   <li>A taker gets the state that was written last, or none after a drop, whatever the scan of its run has read.
 *   <li>A crash leaves the last state that was reported as durable, or a later one.
 * </ol>
 */
final class TakenRecords {
    private final History history;
    /** The last durable state of each key and all later ones, by the number of their change. */
    private final Map<Key, NavigableMap<Long, KeyState>> states = new HashMap<>();

    private final List<Key> scanned = new ArrayList<>(); // a key is here once for each run that waits for its scan
    private long changes;

    TakenRecords(History history) {
        this.history = history;
    }

    void runBegins(List<Key> keys) {
        scanned.addAll(keys);
    }

    void runEnds(List<Key> keys) {
        keys.forEach(scanned::remove);
    }

    /** Returns the progress that the storage must get with this write. */
    Storage.Progress written(Key key, StoredRecord record) {
        return changed(List.of(key), record.state(), "a write");
    }

    /** Returns the progress that the storage must get with this drop. */
    Storage.Progress dropped(List<Key> keys, String event) {
        return changed(keys, KeyState.EMPTY, event);
    }

    void check(Key key, StoredRecord taken) {
        KeyState newest = statesOf(key).lastEntry().getValue();
        if (!taken.state().equals(newest)) {
            history.violated("a taker gets the newest record", key + " is " + newest + ", not " + taken.state());
        }
    }

    void crashed(SimDisk disk) {
        if (!scanned.isEmpty()) {
            history.count("a crash within a run");
        }
        scanned.clear();
        states.forEach((key, allowed) -> {
            KeyState left = disk.durable(Table.RECORDS, key).state();
            if (!allowed.containsValue(left)) {
                history.violated("a durable record survives a crash", key + " is " + left + ", not in " + allowed);
            }
            allowed.clear();
            allowed.put(changes, left);
        });
    }

    private Storage.Progress changed(List<Key> keys, KeyState state, String event) {
        if (keys.stream().anyMatch(scanned::contains)) {
            history.count(event + " within a run");
        }
        long change = ++changes;
        keys.forEach(key -> statesOf(key).put(change, state));
        return Storage.Progress.whenDurable(
                () -> keys.forEach(key -> statesOf(key).headMap(change).clear()));
    }

    private NavigableMap<Long, KeyState> statesOf(Key key) {
        return states.computeIfAbsent(key, _ -> new TreeMap<>(Map.of(0L, KeyState.EMPTY)));
    }
}
