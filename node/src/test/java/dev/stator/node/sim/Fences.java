package dev.stator.node.sim;

import dev.stator.node.message.Fence;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.ring.Key;
import dev.stator.ring.RingState;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a replica serves no request with another placement than its own, and calls a request stale only if its
 * own ring is newer (PROTOCOL §3). The same holds for owners that compare Merkle trees (FAILURES 52).
 */
final class Fences implements Checker {
    private record Exchange(SimNode asking, SimNode asked, RequestId id) {}

    private static final class Asked {
        private final long epoch;
        private boolean mayBeServed;

        Asked(long epoch) {
            this.epoch = epoch;
        }
    }

    private final History history;
    private final Map<Exchange, Asked> exchanges = new HashMap<>();
    private final Map<Exchange, Boolean> trees = new HashMap<>(); // whether an answer is allowed

    Fences(History history) {
        this.history = history;
    }

    @Override
    public void onArrive(SimNode from, SimNode to, Message message) {
        if (message instanceof Request.ToReplica request) {
            Fence fence = request.fence();
            Asked asked =
                    exchanges.computeIfAbsent(new Exchange(from, to, request.id()), _ -> new Asked(fence.epoch()));
            asked.mayBeServed |= mayServe(to, request.fence(), request.key());
        } else if (message instanceof MerkleRequest request) {
            Fence fence = request.fence();
            boolean mayBeAnswered = mayServe(to, fence, request.partition());
            trees.merge(new Exchange(from, to, request.id()), mayBeAnswered, Boolean::logicalOr);
        } else if (message instanceof Reply.Leaves || message instanceof Reply.Differences) {
            RequestId id = ((Reply) message).id();
            if (!trees.getOrDefault(new Exchange(to, from, id), true)) {
                history.violated("owners compare trees of one placement only", from + " answered " + message);
            }
        } else if (message instanceof Reply.FromReplica reply) {
            Asked asked = exchanges.get(new Exchange(to, from, reply.id()));
            if (asked != null) {
                check(asked, reply, from);
            }
        }
    }

    /** Returns whether the node may serve the request now, or once it has the ring of the sender. */
    private static boolean mayServe(SimNode node, Fence fence, Key key) {
        RingState ring = node.kernel().ring().orElse(null);
        return ring == null || mayServe(node, fence, ring.partitionOf(key));
    }

    private static boolean mayServe(SimNode node, Fence fence, int partition) {
        RingState ring = node.kernel().ring().orElse(null);
        return ring == null
                || fence.epoch() > ring.epoch().number()
                || fence.placementVersion() == ring.placement(partition).version();
    }

    private void check(Asked asked, Reply.FromReplica reply, SimNode replica) {
        if (!(reply instanceof Reply.Refused refused)) {
            history.count("checked a fence");
            if (!asked.mayBeServed) {
                history.violated("a replica serves no other placement", replica + " answered " + reply);
            }
        } else if (refused.reason() == Reply.Reason.STALE_EPOCH && refused.epoch() < asked.epoch) {
            history.violated(
                    "only a replica with a newer ring refuses a request as stale", replica + " answered " + reply);
        }
    }
}
