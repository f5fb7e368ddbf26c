package dev.stator.node.listing;

import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.version.LeafSum;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks owners for the Merkle leaves of a partition. There is an agreement only if each of them answers in time. */
final class LeafComparison {
    private static final long WAIT_MILLIS = 500;

    private final StretchOperation.ListingContext context;
    private final ClusterView view;
    private final List<DiskId> owners;
    private final Consumer<Optional<LeafAgreement>> then;
    private final List<Map<Integer, LeafSum>> sums = new ArrayList<>();
    private int ended;

    /** @param owners at least one */
    LeafComparison(
            StretchOperation.ListingContext context,
            ClusterView view,
            List<DiskId> owners,
            Consumer<Optional<LeafAgreement>> then) {
        this.context = context;
        this.view = view;
        this.owners = owners;
        this.then = then;
    }

    void start(int partition) {
        for (DiskId owner : owners) {
            RequestId id = context.calls().open(owner, WAIT_MILLIS, this::replied);
            MerkleRequest request = new MerkleRequest.CompareLeaves(
                    id, view.fence(view.ring().placement(partition)), partition, LeafSum.ZERO);
            if (owner.equals(view.self())) {
                context.ownLeaves().accept(request, reply -> context.calls().reply(owner, reply));
            } else {
                context.ports().network().send(owner, request);
            }
        }
    }

    private void replied(Optional<Reply> reply) {
        if (reply.orElse(null) instanceof Reply.Leaves leaves) {
            sums.add(leaves.sums());
        } else if (reply.orElse(null) instanceof Reply.Same) {
            sums.add(Map.of());
        }
        if (++ended == owners.size()) {
            then.accept(
                    sums.size() == owners.size()
                            ? Optional.of(new LeafAgreement(sums, view.ring().partitions()))
                            : Optional.empty());
        }
    }
}
