package dev.stator.node.listing;

import dev.stator.node.message.Reply;
import dev.stator.node.port.Storage;
import dev.stator.node.version.DotConflictException;
import dev.stator.node.version.KeyState;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects owners' answers about one stretch until R of them have answered. The merged stretch ends where
 * the shortest answer ends, so each key in it was looked up by R owners. Pure.
 */
final class StretchDecision {
    private final int required;
    private final int end;
    private final Map<DiskId, Reply.Keys> answers = new LinkedHashMap<>();
    private final List<Reply.Keys> hints = new ArrayList<>(0);

    /**
     * @param required R
     * @param end the partition behind the stretch
     */
    StretchDecision(int required, int end) {
        this.required = required;
        this.end = end;
    }

    void add(DiskId owner, Reply.Keys answer) {
        answers.put(owner, answer);
    }

    /** A fallback's hints are part of the result, but never count towards R (PROTOCOL rule 36). */
    void addHints(Reply.Keys answer) {
        hints.add(answer);
    }

    Set<DiskId> owners() {
        return answers.keySet();
    }

    boolean isEnough() {
        return answers.size() >= required;
    }

    int answers() {
        return answers.size();
    }

    /** @param now in milliseconds since 1970: values that have expired are not listed */
    Stretch.Known merged(long now) {
        List<Reply.Keys> all = new ArrayList<>(answers.values());
        all.addAll(hints);
        Optional<Key> upTo =
                all.stream().flatMap(answer -> answer.upTo().stream()).min(Storage.SCAN_ORDER);
        List<Reply.KeyRecord> keys = new ArrayList<>();
        for (Reply.KeyRecord record : all.size() == 1 ? all.get(0).records() : merged(all, upTo)) {
            KeyState seen = record.state().at(now);
            if (!seen.values().isEmpty()) {
                keys.add(new Reply.KeyRecord(record.key(), seen));
            }
        }
        return new Stretch.Known(keys, upTo, end, Optional.empty());
    }

    private static List<Reply.KeyRecord> merged(List<Reply.Keys> all, Optional<Key> upTo) {
        Map<Key, KeyState> merged = new TreeMap<>(Storage.SCAN_ORDER);
        for (Reply.Keys answer : all) {
            for (Reply.KeyRecord record : answer.records()) {
                if (upTo.isPresent() && Storage.SCAN_ORDER.compare(record.key(), upTo.get()) > 0) {
                    break;
                }
                merged.merge(record.key(), record.state(), StretchDecision::merged);
            }
        }
        List<Reply.KeyRecord> records = new ArrayList<>(merged.size());
        merged.forEach((key, state) -> records.add(new Reply.KeyRecord(key, state)));
        return records;
    }

    /** If two owners disagree about one version, the first one's state is listed: other keys are not affected. */
    private static KeyState merged(KeyState one, KeyState other) {
        try {
            return one.merge(other);
        } catch (DotConflictException e) {
            return one;
        }
    }
}
