package dev.stator.operator.plan.status;

import dev.stator.operator.plan.model.Reason;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Judges by the reports of a store's nodes whether all owners of every key hold the same versions, apart from writes
 * under way. Pure.
 *
 * <ol>
 *   <li>No, if a node is not ready, has another ring, keeps hints, or still has to compare its data with another owner.
 *       The first of these that applies is the reason, since a missing node causes the others.
 *   <li>Unknown, while a node has not reported one of these.
 *   <li>Yes otherwise.
 * </ol>
 */
public final class FullReplication {
    public enum Answer {
        YES,
        NO,
        UNKNOWN
    }

    /** @param reason a word for machines; {@code message} is a sentence for people */
    public record Verdict(Answer answer, Reason reason, String message) {}

    /**
     * The report of a node; a part that the node has not reported is empty.
     *
     * @param state {@link #READY}, or another word for people
     * @param epoch the epoch of the node's ring
     * @param hintedBytes the size of its hints for other nodes
     * @param treePairsDue the comparisons with other owners that it still has to make
     */
    public record Node(
            String name, String state, OptionalLong epoch, OptionalLong hintedBytes, OptionalLong treePairsDue) {}

    public static final String READY = "ready";

    private FullReplication() {}

    /** @param epoch of the ring in force */
    public static Verdict of(long epoch, List<Node> nodes) {
        return first(nodes, FullReplication::absence)
                .or(() -> first(nodes, node -> otherRing(node, epoch)))
                .or(() -> first(nodes, FullReplication::hints))
                .or(() -> first(nodes, FullReplication::comparisons))
                .or(() -> first(nodes, FullReplication::silence))
                .orElseGet(() -> nodes.isEmpty()
                        ? new Verdict(Answer.UNKNOWN, Reason.NotReported, "no node has reported its status")
                        : new Verdict(
                                Answer.YES,
                                Reason.CopiesEqual,
                                "all replicas are in sync: anti-entropy has compared them, and no node holds hints"));
    }

    private static Optional<Verdict> first(List<Node> nodes, Function<Node, Optional<Verdict>> asked) {
        return nodes.stream().flatMap(node -> asked.apply(node).stream()).findFirst();
    }

    private static Optional<Verdict> absence(Node node) {
        return node.state().equals(READY)
                ? Optional.empty()
                : no(Reason.NodesNotReady, node.name() + " is " + node.state());
    }

    private static Optional<Verdict> otherRing(Node node, long epoch) {
        return node.epoch().orElse(epoch) == epoch
                ? Optional.empty()
                : no(
                        Reason.RingNotHeard,
                        node.name() + " has ring epoch " + node.epoch().getAsLong() + ", not " + epoch);
    }

    private static Optional<Verdict> hints(Node node) {
        return node.hintedBytes().orElse(0) == 0
                ? Optional.empty()
                : no(
                        Reason.HintsKept,
                        node.name() + " holds " + node.hintedBytes().getAsLong() + " bytes of hints");
    }

    private static Optional<Verdict> comparisons(Node node) {
        return node.treePairsDue().orElse(0) == 0
                ? Optional.empty()
                : no(
                        Reason.ComparisonsDue,
                        node.name() + " has " + node.treePairsDue().getAsLong() + " anti-entropy comparisons pending");
    }

    private static Optional<Verdict> no(Reason reason, String message) {
        return Optional.of(new Verdict(Answer.NO, reason, message));
    }

    private static Optional<Verdict> silence(Node node) {
        String unsaid = node.epoch().isEmpty()
                ? "its ring epoch"
                : node.hintedBytes().isEmpty()
                        ? "its hints"
                        : node.treePairsDue().isEmpty() ? "its pending anti-entropy comparisons" : "";
        return unsaid.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Verdict(Answer.UNKNOWN, Reason.NotReported, node.name() + " has not reported " + unsaid));
    }
}
