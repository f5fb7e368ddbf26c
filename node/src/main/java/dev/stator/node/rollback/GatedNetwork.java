package dev.stator.node.rollback;

import dev.stator.node.message.Feature;
import dev.stator.node.message.Message;
import dev.stator.node.message.PartitionRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.port.Network;
import dev.stator.ring.DiskId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The way out for a node's messages. Messages about data go only to nodes that have compared what they remember of this
 * one, and to none while it is quarantined (PROTOCOL rule 20). Otherwise a node whose disk went back in time could
 * spread outdated data before it learns of its state. Without a {@link Guard}, no message about data goes out. Any
 * thread.
 */
public final class GatedNetwork {
    /** Decides which nodes may get messages about data, and handles the messages to others. */
    public interface Guard {
        boolean isTrusted(DiskId to);

        void untrusted(DiskId to, Message message);
    }

    private volatile @Nullable Guard guard;

    public void guardedBy(Guard next) {
        guard = next;
    }

    public Network to(Network outside) {
        return new Network() {
            @Override
            public void send(DiskId to, Message message) {
                Guard now = guard;
                if (!isAboutData(message) || now != null && now.isTrusted(to)) {
                    outside.send(to, message);
                } else if (now != null) {
                    now.untrusted(to, message);
                }
            }

            @Override
            public void check(DiskId to) {
                outside.check(to);
            }

            @Override
            public int roundTripMillis(DiskId to) {
                return outside.roundTripMillis(to);
            }

            @Override
            public Set<DiskId> nodesWithout(Feature feature) {
                return outside.nodesWithout(feature);
            }
        };
    }

    /** A refusal says nothing about data. */
    static boolean isAboutData(Message message) {
        return message instanceof Request
                || message instanceof PartitionRequest
                || message instanceof Reply && !(message instanceof Reply.Refused);
    }
}
