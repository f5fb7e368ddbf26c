package dev.stator.node.sim;

import dev.stator.node.port.Table;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;

/**
 * Checks that a node deletes a hint only when the disks of W owners know all its live versions (PROTOCOL §5,
 * CONSISTENCY G1): until then the hint may be one of the W copies of an acknowledged write. Purged and pruned versions
 * count as known, and so do owners that lost their disks. With flipped bits this is not promised, since an owner may
 * have lost its version.
 */
final class HintDeletions implements Checker {
    private final History history;
    private final SimCluster cluster;
    private final Purges purges;
    private final boolean isPromised;

    HintDeletions(History history, SimCluster cluster, Purges purges) {
        this.history = history;
        this.cluster = cluster;
        this.purges = purges;
        this.isPromised =
                !cluster.swarm().has(Faults.BIT_FLIPS) && !cluster.swarm().has(Faults.DAMAGED_BLOBS);
    }

    @Override
    public void onDrop(SimNode node, Table table, Key key, StoredRecord before) {
        if (table != Table.HINTS || !isPromised) {
            return;
        }
        int owners = 0;
        for (SimNode owner : cluster.owners(key)) {
            DottedSet known =
                    owner.disk().durable(Table.RECORDS, key).state().known().union(purges.purged(key));
            boolean knowsAll = before.state().live().stream().map(Version::dot).allMatch(known::contains);
            owners += owner.isLost() || knowsAll ? 1 : 0;
        }
        history.count("checked a deleted hint");
        int required = cluster.swarm().settings.writeQuorum();
        if (owners < required) {
            history.violated(
                    "a hint is deleted once W owners have it",
                    node + " deletes " + before + " of " + key + ", which " + owners + " of " + required
                            + " owners have");
        }
    }
}
