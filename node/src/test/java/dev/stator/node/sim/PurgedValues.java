package dev.stator.node.sim;

import dev.stator.node.port.Table;
import dev.stator.node.version.Dot;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.function.Predicate;

/**
 * Checks that purged and pruned values are gone, on every disk and in every table, at that moment and later. After a
 * crash no disk may have such a value, and no message on its way may contain one, since a node could not distinguish it
 * from a new value.
 */
final class PurgedValues {
    private final History history;
    private final SimCluster cluster;

    PurgedValues(History history, SimCluster cluster) {
        this.history = history;
        this.cluster = cluster;
    }

    /** Only tombstones and expired values are purged. */
    void checkTombstones(SimNode node, Key key, StoredRecord before) {
        if (isAnyLive(node, before.state(), _ -> true)) {
            history.violated("only tombstones are purged", node + " purges " + before.state() + " of " + key);
        }
    }

    /** @param does the verb for the report, such as "purges" */
    void checkGone(SimNode node, Key key, Predicate<Dot> versions, String does) {
        for (SimNode other : cluster.remaining()) {
            for (Table each : Table.values()) {
                if (each == Table.RECORDS && !cluster.isWriter(other, key)) {
                    continue; // the node drops such data before it owns the partition again
                }
                StoredRecord left = other.disk().applied().record(each, key);
                if (isAnyLive(other, left.state(), versions)) {
                    history.violated(
                            "a purged value is gone everywhere",
                            node + " " + does + " " + key + ", and " + other + " has " + left.state() + " in " + each);
                }
                for (StoredRecord back : other.disk().findable(each, key)) {
                    if (isAnyLive(other, back.state(), versions)) {
                        history.violated(
                                "a purged value does not return after a crash",
                                node + " " + does + " " + key + ", and " + other + " may find " + back.state() + " in "
                                        + each + " after a crash");
                    }
                }
            }
        }
        for (String late : cluster.network().messagesWith(key, state -> isAnyLive(node, state, versions))) {
            history.violated("no message brings a purged value", node + " " + does + " " + key + ", and " + late);
        }
    }

    void checkWritten(SimNode node, Key key, StoredRecord after, Predicate<Dot> versions) {
        if (isAnyLive(node, after.state(), versions)) {
            history.violated(
                    "a purged value does not return", node + " has " + after.state() + " of " + key + " again");
        }
    }

    /** Values that have expired by the clock of the node do not count. */
    private static boolean isAnyLive(SimNode node, KeyState state, Predicate<Dot> versions) {
        for (Version version : state.at(node.clock().wall().millis()).live()) {
            if (version.sibling().isValue() && versions.test(version.dot())) {
                return true;
            }
        }
        return false;
    }
}
