package dev.stator.node.message;

import java.util.Optional;

/**
 * What one end of a session says of the lives of both nodes (PROTOCOL §4), in the handshake and in each ping and
 * answer. Both ends compare it with their own knowledge. So if a store has a later life elsewhere, its earlier process
 * hears of it from every informed peer, and gets no session with them.
 *
 * @param own the life of the sending node; {@link Generation#UNKNOWN} while it has claimed none, because it has just
 *     started or is in doubt (PROTOCOL rule 20). Such a node is never refused.
 * @param others the latest life of the receiving node that the sender knows of, or {@link Generation#UNKNOWN}
 */
public record SessionGenerations(Generation own, Generation others) {
    /** The lives of two nodes that know nothing of each other. */
    public static final SessionGenerations NONE = new SessionGenerations(Generation.UNKNOWN, Generation.UNKNOWN);

    /**
     * The later life for which this end refuses the other one, which says {@code theirs}; empty if the session goes on.
     * A life that is later than the known one is fine: news of it may be slower than the session.
     */
    public Optional<Generation> refusal(SessionGenerations theirs) {
        return isOver(theirs.own, others) ? Optional.of(others) : Optional.empty();
    }

    /**
     * The later life of this end's own store, if the other end knows of one. {@code membership} decides what follows.
     */
    public Optional<Generation> news(SessionGenerations theirs) {
        return isOver(own, theirs.others) ? Optional.of(theirs.others) : Optional.empty();
    }

    private static boolean isOver(Generation generation, Generation latest) {
        return !generation.equals(Generation.UNKNOWN) && latest.isAfter(generation);
    }
}
