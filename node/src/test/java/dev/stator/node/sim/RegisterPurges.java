package dev.stator.node.sim;

import dev.stator.node.port.Table;
import dev.stator.node.version.Dot;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks purges in LastWriteWins stores (PROTOCOL rules 14 and 17, CONSISTENCY G5):
 *
 * <ol>
 *   <li>Only tombstones are purged.
 *   <li>At that moment no disk has a live value that was made before the tombstone.
 *   <li>No disk has such a value later.
 * </ol>
 *
 * Versions are compared by their dots, not by their stamps: a put that begins after the purge may have an earlier
 * stamp, if the clock of its node is behind.
 */
final class RegisterPurges implements Checker {
    private final History history;
    private final PurgedValues purgedValues;
    private final Map<Key, Map<Dot, Integer>> firstSeen = new HashMap<>();
    private final Map<Key, Set<Dot>> purged = new HashMap<>();
    private final Map<Key, Long> stamps = new HashMap<>();

    RegisterPurges(History history, SimCluster cluster) {
        this.history = history;
        this.purgedValues = new PurgedValues(history, cluster);
    }

    /** Returns the latest purged stamp, or 0. Writes up to this stamp may be gone. */
    long purgedStamp(Key key) {
        return stamps.getOrDefault(key, 0L);
    }

    @Override
    public void onDrop(SimNode node, Table table, Key key, StoredRecord before) {
        if (table != Table.RECORDS || before.state().isAbsent()) {
            return;
        }
        history.count("register purged");
        purgedValues.checkTombstones(node, key, before);
        Map<Dot, Integer> seen = firstSeen.getOrDefault(key, Map.of());
        Set<Dot> gone = purged.computeIfAbsent(key, _ -> new HashSet<>());
        for (Version tombstone : before.state().live()) {
            int since = seen.getOrDefault(tombstone.dot(), 0);
            seen.forEach((dot, first) -> {
                if (first < since) {
                    gone.add(dot);
                }
            });
        }
        stamps.merge(key, Registers.stampOf(before.state().known()), Math::max);
        purgedValues.checkGone(node, key, gone::contains, "purges");
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        Map<Dot, Integer> seen = firstSeen.computeIfAbsent(key, _ -> new HashMap<>());
        after.state().live().forEach(version -> seen.putIfAbsent(version.dot(), seen.size()));
        purgedValues.checkWritten(node, key, after, purged.getOrDefault(key, Set.of())::contains);
    }
}
