package dev.stator.node.message;

import java.util.Optional;

/**
 * What one end of a session says of the generations of both nodes (PROTOCOL §4), in the handshake and in each ping and
 * answer. Both ends compare it with their own knowledge. So if a node has a later generation elsewhere, its earlier
 * process hears of it from every informed peer, and gets no session with them.
 *
 * @param own the generation of the sending node; {@link Generation#UNKNOWN} while it has claimed none, because it has
 *     just started or is quarantined (PROTOCOL rule 20). Such a node is never refused.
 * @param others the latest generation of the receiving node that the sender knows of, or {@link Generation#UNKNOWN}
 */
public record SessionGenerations(Generation own, Generation others) {
    /** The generations of two nodes that know nothing of each other. */
    public static final SessionGenerations NONE = new SessionGenerations(Generation.UNKNOWN, Generation.UNKNOWN);

    /**
     * The later generation for which this end refuses the other one, which says {@code theirs}; empty if the session
     * goes on. A generation that is later than the known one is fine: news of it may be slower than the session.
     */
    public Optional<Generation> refusal(SessionGenerations theirs) {
        return isOver(theirs.own, others) ? Optional.of(others) : Optional.empty();
    }

    /**
     * The later generation of this end's own node, if the other end knows of one. {@code membership} decides what
     * follows.
     */
    public Optional<Generation> news(SessionGenerations theirs) {
        return isOver(own, theirs.others) ? Optional.of(theirs.others) : Optional.empty();
    }

    private static boolean isOver(Generation generation, Generation latest) {
        return !generation.equals(Generation.UNKNOWN) && latest.isAfter(generation);
    }
}
