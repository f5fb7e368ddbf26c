package dev.stator.node.sim;

import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.Reply;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Storage;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks the pages of lists in stores that keep siblings (API, "Lists of keys"):
 *
 * <ol>
 *   <li>A page has only keys that were asked for, between its cursors, in ring order, and up to its limit.
 *   <li>Each listed key has a value. Its bytes are those of a write, and are there if all values were asked for.
 *   <li>Where R+W>N, a page knows the last write of each key that W owners had acknowledged when the page began. It may
 *       lack the key only if a tombstone or an expiring value is at least as new as that write.
 *   <li>The same holds with {@code valuesSince}, although one owner may answer for all (PROTOCOL §5).
 *   <li>No page fails while {@link DamagedBlobs} are the only fault.
 * </ol>
 */
final class ListedKeys implements Checker {
    /** @param acknowledged the last write of each key when the page began */
    record Asked(SimNode node, KeysQuery query, List<Operation> acknowledged) {
        @Override
        public String toString() {
            return query + " at " + node;
        }
    }

    private final History history;
    private final SimCluster cluster;
    private final VersionRegistry registry;
    private final Purges purges;
    private final Map<Key, Operation> acknowledged = new LinkedHashMap<>();
    private final Map<Key, Integer> lastRemovals = new HashMap<>(); // by the order in which versions were made

    ListedKeys(History history, SimCluster cluster, VersionRegistry registry, Purges purges) {
        this.history = history;
        this.cluster = cluster;
        this.registry = registry;
        this.purges = purges;
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        for (Version version : after.state().live()) {
            VersionRegistry.Made made = registry.of(key).get(version.dot());
            if (made != null
                    && (!version.sibling().isValue() || version.sibling().expires() != Sibling.NEVER)) {
                lastRemovals.merge(key, made.order(), Math::max);
            }
        }
    }

    @Override
    public void onEnd(Operation operation) {
        if (operation.outcome() instanceof WriteOutcome.Written && cluster.isInQuorum(operation)) {
            acknowledged.put(operation.key(), operation);
        }
    }

    Asked asked(SimNode node, KeysQuery query) {
        cluster.trace().note("list", node.index(), query.from().partition(), query);
        return new Asked(node, query, List.copyOf(acknowledged.values()));
    }

    void check(Asked asked, KeysOutcome.Page page) {
        cluster.trace().note("listed", asked.node().index(), page.keys().size(), page);
        Map<Key, KeyState> listed = new HashMap<>();
        Key previous = null;
        for (Reply.KeyRecord record : page.keys()) {
            if (!covers(asked.query(), page, record.key())
                    || previous != null && Storage.SCAN_ORDER.compare(previous, record.key()) >= 0
                    || listed.size() == asked.query().limit()) {
                history.violated("a page has the wanted keys in ring order", asked + " has " + page);
            }
            checkValues(asked, record);
            listed.put(record.key(), record.state());
            previous = record.key();
        }
        if (cluster.swarm().readsSeeWrites() && page.incomplete().isEmpty()) {
            for (Operation operation : asked.acknowledged()) {
                if (covers(asked.query(), page, operation.key()) && isSafe(operation)) {
                    checkWrite(asked, operation, listed.getOrDefault(operation.key(), KeyState.EMPTY));
                }
            }
        }
    }

    void failed(Asked asked, KeysOutcome outcome) {
        if (cluster.swarm().purpose == Purpose.DAMAGE) {
            history.violated("damaged blobs cost no quorum", asked + " ends with " + outcome);
        }
    }

    private boolean covers(KeysQuery query, KeysOutcome.Page page, Key key) {
        int partitions = cluster.swarm().settings.partitions();
        return query.prefix().map(key::startsWith).orElse(true)
                && key.partition(partitions) < query.segment().endPartition(partitions)
                && isBehind(key, query.from())
                && page.next().map(next -> !isBehind(key, next)).orElse(true);
    }

    private boolean isBehind(Key key, KeysQuery.Place place) {
        return place.after()
                .map(after -> Storage.SCAN_ORDER.compare(key, after) > 0)
                .orElse(key.partition(cluster.swarm().settings.partitions()) >= place.partition());
    }

    private void checkValues(Asked asked, Reply.KeyRecord record) {
        boolean needsBytes = asked.query().withValues() && asked.query().valuesSince() == 0;
        List<Version> values = record.state().values();
        if (values.isEmpty()) {
            history.violated("a listed key has a value", asked + " has " + record);
        }
        for (Version value : values) {
            if ((needsBytes || value.sibling().hasBytes())
                    && registry.authorOf(value.sibling())
                            .filter(write -> write.request().key().equals(record.key()))
                            .isEmpty()) {
                history.violated("a list has the values that users wrote", asked + " has " + record);
            }
        }
    }

    /** Returns whether reads must see the write, as in {@link AckedWrites}. */
    private boolean isSafe(Operation operation) {
        return !history.mayBeLost(operation.key(), operation.begun())
                && !cluster.copies().mayOverlap(operation.begun(), operation.ended());
    }

    private void checkWrite(Asked asked, Operation operation, KeyState listed) {
        UserWrite write = Objects.requireNonNull(operation.write());
        String list = asked.query().valuesSince() > 0 ? "a list with valuesSince" : "a list";
        history.count("checked " + list);
        boolean isSeen = listed.isAbsent()
                ? mayBeRemoved(operation.key(), write)
                : VersionRegistry.knows(listed.known().union(purges.purged(operation.key())), write);
        if (!isSeen) {
            history.violated(
                    list + " sees earlier acknowledged writes", asked + " has " + listed + " after " + operation);
        }
    }

    /** A version is replaced only by versions that were made later. */
    private boolean mayBeRemoved(Key key, UserWrite write) {
        VersionRegistry.Made first = write.dots().isEmpty()
                ? null
                : registry.of(key).get(write.dots().get(0));
        return first != null && first.order() <= lastRemovals.getOrDefault(key, -1);
    }
}
