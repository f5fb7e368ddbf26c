package dev.stator.node.antientropy;

import dev.stator.node.message.Arc;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.version.LeafSum;
import dev.stator.node.view.ClusterView;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers other owners' questions about Merkle trees from applied records, if both nodes have the same placement and
 * reads ask this one (PROTOCOL §5). Unreadable data is refused.
 */
final class MerkleAnswers {
    private static final int PAGE_KEYS_MAX = 512;

    private final AntiEntropyContext context;
    private final ClockPruning clockPruning;
    private @Nullable ClusterView view;

    MerkleAnswers(AntiEntropyContext context, ClockPruning clockPruning) {
        this.context = context;
        this.clockPruning = clockPruning;
    }

    void viewChanged(ClusterView newView) {
        view = newView;
    }

    void serve(MerkleRequest question, Consumer<Reply> reply) {
        Consumer<Reply> answer = found -> {
            Reply.Reason changed = reasonAgainst(question); // a new ring may have come while the disk was read
            if (changed == null) {
                reply.accept(found);
            } else {
                refuse(question, changed, reply);
            }
        };
        Reply.Reason reason = reasonAgainst(question);
        if (reason != null) {
            refuse(question, reason, reply);
            return;
        }
        switch (question) {
            case MerkleRequest.CompareLeaves leaves
            when leaves.root().isUnknown() -> serveSynced(to -> serve(leaves, to), answer);
            case MerkleRequest.CompareLeaves leaves -> serve(leaves, answer);
            case MerkleRequest.CompareParts parts when parts.isSynced() -> serveSynced(to -> serve(parts, to), answer);
            case MerkleRequest.CompareParts parts -> serve(parts, answer);
            case MerkleRequest.CompareKeys keys -> serve(keys, answer);
            case MerkleRequest.CompareTombstones tombstones ->
                serve(tombstones, () -> new TombstoneAnswer(context, tombstones, answer).resume(), answer);
            case MerkleRequest.ComparePast past -> serve(past, () -> clockPruning.serve(past, answer), answer);
        }
    }

    private Reply.@Nullable Reason reasonAgainst(MerkleRequest question) {
        ClusterView now = view;
        if (now == null) {
            return Reply.Reason.NOT_READY;
        }
        return now.reasonAgainstReading(question);
    }

    /** Both nodes must have the same ring: a newer one may have members that the other owner does not know. */
    private void serve(MerkleRequest question, Runnable check, Consumer<Reply> answer) {
        ClusterView now = view;
        if (now == null || question.fence().epoch() != now.ring().epoch().number()) {
            refuse(question, Reply.Reason.STALE_EPOCH, answer);
        } else if (context.sweep().isEmpty()) {
            refuse(question, Reply.Reason.NOT_READY, answer);
        } else {
            check.run();
        }
    }

    private void refuse(MerkleRequest question, Reply.Reason reason, Consumer<Reply> answer) {
        ClusterView now = view;
        long epoch = now == null ? 0 : now.ring().epoch().number();
        answer.accept(new Reply.Refused(question.id(), reason, epoch));
    }

    /**
     * Links ask for leaves without a root. Their sums must have all writes that were taken before the question, and
     * none that a power cut could undo (PROTOCOL rule 33).
     */
    private void serveSynced(Consumer<Consumer<Reply>> read, Consumer<Reply> answer) {
        context.records()
                .whenDurable(() -> read.accept(reply -> context.records().whenDurable(() -> answer.accept(reply))));
    }

    private void serve(MerkleRequest.CompareLeaves question, Consumer<Reply> answer) {
        context.leaves().read(question.partition(), read -> {
            if (read instanceof Storage.Leaves.Found found) {
                LeafSum root = MerkleDiff.root(found.sums());
                boolean isSame = !root.isUnknown() && root.equals(question.root());
                answer.accept(isSame ? new Reply.Same(question.id()) : new Reply.Leaves(question.id(), found.sums()));
            } else {
                refuse(question, Reply.Reason.READ_ERROR, answer);
            }
        });
    }

    private void serve(MerkleRequest.CompareParts question, Consumer<Reply> answer) {
        if (!question.arc().hasParts()
                || !Arc.of(question.partition(), context.partitions()).contains(question.arc())) {
            refuse(question, Reply.Reason.NOT_OWNER, answer);
            return;
        }
        context.storage().readParts(question.arc(), read -> {
            Storage.Leaves.Found parts =
                    read instanceof Storage.Leaves.Found found ? found : Storage.Leaves.Found.UNKNOWN;
            answer.accept(new Reply.Leaves(question.id(), parts.sums()));
        });
    }

    private void serve(MerkleRequest.CompareKeys question, Consumer<Reply> answer) {
        Arc leaf = Arc.of(question.partition(), context.partitions()).part(question.leaf(), LeafId.PER_PARTITION);
        Arc arc = question.arc().orElse(leaf);
        if (!leaf.contains(arc)) {
            refuse(question, Reply.Reason.NOT_OWNER, answer);
            return;
        }
        context.storage()
                .scan(
                        Table.RECORDS,
                        Span.of(arc),
                        question.after().orElse(null),
                        context.ports().pace().page(PAGE_KEYS_MAX),
                        scan -> {
                            if (scan instanceof Storage.Scan.Page page) {
                                answer.accept(MerkleDiff.differences(question.id(), question, page));
                            } else {
                                refuse(question, Reply.Reason.READ_ERROR, answer);
                            }
                        });
    }
}
