package dev.stator.node.kernel;

import dev.stator.node.message.Message;
import dev.stator.ring.DiskId;

/** Where an {@code InboundSession} delivers messages to the {@link Kernel}. Any thread; never blocks. */
public interface Inbox {
    /** A message from another node of this cluster, whose identity the adapter has proven. */
    void receive(DiskId from, Message message);

    /** A connection to that node works, or no longer works. This only steers routing. */
    void reachable(DiskId diskId, boolean reachable);
}
