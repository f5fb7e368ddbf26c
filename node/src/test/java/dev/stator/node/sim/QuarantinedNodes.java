package dev.stator.node.sim;

import dev.stator.node.message.Gossip;
import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RingMessage;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;

/**
 * Checks nodes whose disks went back in time (PROTOCOL rule 20). Such a node finds out by the end of the run. Before
 * and after that it sends gossip, rings and refusals only, and not NOT_ME, since it may have carried out the forwarded
 * write earlier. It changes nothing on its disk, unless it reached no peer for so long that it began to serve alone.
 * Even then it acknowledges no version.
 */
final class QuarantinedNodes implements Checker {
    private final History history;

    QuarantinedNodes(History history) {
        this.history = history;
    }

    @Override
    public void onSend(SimNode from, Message message) {
        boolean isNothing =
                message instanceof Gossip || message instanceof RingMessage || message instanceof Reply.Refused;
        if (from.isRestored() && !isNothing) {
            history.violated("a store in doubt serves nothing", from + " sends " + message);
        }
    }

    @Override
    public void onEnd(Operation operation) {
        if (operation.node().isRestored() && operation.outcome() instanceof WriteOutcome.Written) {
            history.violated("a store in doubt serves nothing", operation.toString());
        }
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        if (keepsAll(node)) {
            history.violated("a store in doubt changes no data", node + " writes " + after + " of " + key);
        }
    }

    @Override
    public void onDrop(SimNode node, Table table, Key key, StoredRecord before) {
        if (keepsAll(node)) {
            history.violated("a store in doubt changes no data", node + " drops " + key);
        }
    }

    private boolean keepsAll(SimNode node) {
        if (!node.isRestored()) {
            return false;
        }
        boolean isAlone =
                !node.kernel().isAsking() && node.kernel().quarantine().isEmpty();
        if (isAlone) {
            history.count("write by a restored disk without peers");
        }
        return !isAlone;
    }

    @Override
    public void onFinish(SimCluster cluster) {
        for (SimNode node : cluster.members()) {
            if (node.isRestored()) {
                history.count("checked a restored disk");
                if (node.kernel().quarantine().isEmpty()) {
                    history.violated("a store whose disk went back is in doubt", node + " is not");
                }
            }
        }
    }
}
