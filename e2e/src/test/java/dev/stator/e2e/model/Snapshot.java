package dev.stator.e2e.model;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The model of an export or a backup, and of what an import or a restore does with it: see docs/operate/IMPORT.md. */
record Snapshot(Map<String, Entry> entries) {
    /** What an import does with a key, in the words of its report. */
    enum Result {
        WRITTEN,
        UNCHANGED,
        KEPT,
        EXPIRED
    }

    /** @param modified the key's {@code lastModified}, as the store has given it */
    record Entry(List<Value> values, Instant modified) {
        static final Entry NONE = new Entry(List.of(), Instant.EPOCH);

        List<Value> valuesAt(Instant now) {
            return values.stream().flatMap(value -> value.at(now).stream()).toList();
        }

        Result importOver(Entry stored, boolean replaces, Instant now) {
            List<Value> live = valuesAt(now);
            if (live.isEmpty()) {
                return Result.EXPIRED;
            }
            boolean hasMore = !live.containsAll(stored.values) || stored.values.size() > live.size();
            if (stored.values.containsAll(live) && !(replaces && hasMore)) {
                return Result.UNCHANGED;
            }
            boolean isNewer = modified.truncatedTo(ChronoUnit.SECONDS).isAfter(stored.modified);
            return replaces || isNewer ? Result.WRITTEN : Result.KEPT;
        }

        /** Replaces all that the key has. Equal siblings become one version, and no limit applies. */
        Key writtenOver(Key key, Instant now) {
            Key result = key;
            for (Value value : valuesAt(now).stream().distinct().toList()) {
                result = result.put(value, key.everything());
            }
            return result;
        }
    }

    Entry entry(String key) {
        return entries.getOrDefault(key, Entry.NONE);
    }

    Set<String> keysAt(Instant now) {
        Set<String> live = new TreeSet<>(entries.keySet());
        live.removeIf(key -> entry(key).valuesAt(now).isEmpty());
        return live;
    }
}
