package dev.stator.node.port;

import dev.stator.node.message.Feature;
import dev.stator.node.message.Message;
import dev.stator.ring.DiskId;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.Set;

/**
 * Sends one message to another node of this cluster, never to this one. {@code PeerConnections} implements it. Called
 * on the shard's loop; never blocks or throws. The network may lose, repeat or reorder messages: senders have deadlines
 * and retry. Messages arrive at the {@code Inbox} of the other node.
 */
@ForReleasesWithout(Addition.PROTOCOL_LEVELS)
public interface Network {
    void send(DiskId to, Message message);

    /** Tells the network that the node does not answer. The connection may be broken without any sign of it. */
    default void check(DiskId to) {}

    /** The shortest time that a message to the node and its answer have taken; 0 while it is unknown. */
    default int roundTripMillis(DiskId to) {
        return 0;
    }

    /** The nodes that are known to run a release without this feature (PROTOCOL rule 40), members or not. */
    default Set<DiskId> nodesWithout(Feature feature) {
        return Set.of();
    }
}
