package dev.stator.node.link;

import dev.stator.node.message.Fence;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.port.Storage;
import dev.stator.node.version.LeafSum;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Answers a linked store's question about a partition by asking its owners. Answers come later, on the loop. */
@ForReleasesWithout(Addition.MERKLE_PARTS)
final class OwnerAnswers {
    private OwnerAnswers() {}

    /** Answers with the sums that W owners hold on their disks. */
    static void sums(LinkContext context, LinkRequest.OfPartition question, Consumer<LinkReply> then) {
        ClusterView view = context.view();
        List<DiskId> readers = view.ring().placement(question.partition()).readers();
        QuorumSums quorum = new QuorumSums(context.settings.writeQuorum(), readers.size());
        Consumer<LinkReply> answered = reply -> quorum.add(reply).ifPresent(then);
        for (DiskId owner : readers) {
            if (view.isReachable(owner)) {
                sums(context, owner, question, answered);
            } else {
                context.ports
                        .timers()
                        .after(0, () -> answered.accept(new LinkReply.Failed("the owner is unreachable")));
            }
        }
    }

    /** Asks one owner for the sums of leaves or parts. One of an older release knows no parts. */
    static void sums(LinkContext context, DiskId owner, LinkRequest.OfPartition question, Consumer<LinkReply> then) {
        int partition = question.partition();
        Fence fence = context.view().fence(context.view().ring().placement(partition));
        context.askOwner(
                owner,
                id -> question instanceof LinkRequest.Parts parts
                        ? new MerkleRequest.CompareParts(id, fence, partition, parts.arc(), true)
                        : new MerkleRequest.CompareLeaves(id, fence, partition, LeafSum.UNKNOWN),
                reply -> {
                    if (reply.orElse(null) instanceof Reply.Leaves leaves) {
                        then.accept(new LinkReply.Sums(leaves.sums()));
                    } else if (reply.orElse(null) instanceof Reply.Refused refused
                            && refused.reason() == Reply.Reason.UNKNOWN_REQUEST) {
                        then.accept(new LinkReply.Sums(Storage.Leaves.Found.UNKNOWN.sums()));
                    } else {
                        then.accept(
                                new LinkReply.Failed("no owner returned the Merkle tree of partition " + partition));
                    }
                });
    }

    /** All owners must answer, under one placement without a move (PROTOCOL rule 28). */
    static void tombstones(LinkContext context, LinkRequest.Tombstones question, Consumer<LinkReply> then) {
        int partition = question.partition();
        Placement placement = context.view().ring().placement(partition);
        Fence fence = context.view().fence(placement);
        List<Optional<Reply>> replies = new ArrayList<>();
        for (DiskId owner : placement.owners()) {
            context.askOwner(
                    owner,
                    id -> new MerkleRequest.CompareTombstones(
                            id, fence, partition, question.linkSet(), question.step(), question.keys()),
                    reply -> {
                        replies.add(reply);
                        if (replies.size() == placement.owners().size()) {
                            then.accept(
                                    placement.move().isEmpty()
                                            ? objections(replies)
                                            : new LinkReply.Failed("the partition is moving"));
                        }
                    });
        }
    }

    private static LinkReply objections(List<Optional<Reply>> replies) {
        Set<Key> keys = new LinkedHashSet<>();
        for (Optional<Reply> reply : replies) {
            if (reply.orElse(null) instanceof Reply.Objections objections) {
                keys.addAll(objections.keys());
            } else {
                return new LinkReply.Failed("an owner is unreachable, or has different links");
            }
        }
        return new LinkReply.Objections(List.copyOf(keys));
    }
}
