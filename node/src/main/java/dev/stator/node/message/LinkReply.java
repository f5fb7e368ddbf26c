package dev.stator.node.message;

import dev.stator.node.version.LeafSum;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Map;

/** The answer to a {@link LinkRequest}. */
public sealed interface LinkReply {
    record Welcome(LinkProfile profile, LinkDetails details) implements LinkReply {}

    /** @param outcomes in the order of the states */
    record Outcomes(List<Outcome> outcomes) implements LinkReply {}

    /** @param bytes how much of the state the node has, from its beginning; 0 if it has no room for it now */
    record Received(int bytes) implements LinkReply {}

    /** @param leaves by their place in the partition; a missing leaf is zero, and one without W equal owners unknown */
    record Sums(Map<Integer, LeafSum> leaves) implements LinkReply {}

    /** All owners have answered, and at least one of them holds something else of these keys. */
    record Objections(List<Key> keys) implements LinkReply {}

    /** The stores exchange nothing until a person acts. The reason is a sentence for the asking store's status. */
    record Refused(String reason) implements LinkReply {
        /** Nodes of all levels use these words, so they must not change. */
        public static final Refused PAUSED = new Refused("the other store has paused the link");
    }

    /** The request may succeed later, or at another node. */
    record Failed(String reason) implements LinkReply {}

    /** What became of a state. */
    enum Outcome {
        /** W owners hold it. */
        KEPT,
        BYTES_MISSING,
        LATER
    }
}
