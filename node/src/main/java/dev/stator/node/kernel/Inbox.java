package dev.stator.node.kernel;

import dev.stator.node.message.Message;
import dev.stator.ring.DiskId;

/**
 * Where the network adapter delivers messages. Any thread; never blocks. The right shard's loop does the work later.
 */
public interface Inbox {
    /** A message from another node of this cluster, whose identity the adapter has proven. */
    void receive(DiskId from, Message message);

    /** A connection to that node works, or no longer works. This only steers routing. */
    void reachable(DiskId diskId, boolean reachable);
}
