package dev.stator.node.sim;

import dev.stator.node.port.Table;
import java.util.List;

/**
 * Damages values on all disks, and checks that each request still succeeds (FAILURES 8). The value of a key is damaged
 * at only one of its owners, so it always has two good copies.
 */
final class DamagedBlobs implements Checker {
    private final History history;

    DamagedBlobs(History history) {
        this.history = history;
    }

    static void strike(SimCluster cluster, Chance chance) {
        double share = chance.fraction();
        for (SimNode node : cluster.nodes()) {
            node.disk().applied().all(Table.RECORDS).forEach((key, record) -> {
                List<SimNode> owners = cluster.owners(key);
                if (owners.indexOf(node) == Math.floorMod(key.position(), owners.size())
                        && !record.state().values().isEmpty()
                        && chance.happens(share)) {
                    node.disk().damage(key);
                    cluster.history().count("blob damaged");
                }
            });
        }
    }

    @Override
    public void onEnd(Operation operation) {
        if (!BasicPromises.isWell(operation)) {
            history.violated("damaged blobs cost no quorum", operation.toString());
        }
    }
}
