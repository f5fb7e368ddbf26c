package dev.stator.node.link;

import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.function.Consumer;

/** A store that gets states and questions: a linked one, or in a purge this one too. */
@ForReleasesWithout(Addition.LINK_QUORUMS)
interface Destination {
    /** Does the store take requests now? */
    boolean isUp();

    int partitions();

    /** The level of the link protocol that the store serves. */
    int level();

    default boolean takesChunks() {
        return level() >= LinkRequest.Chunk.LEVEL;
    }

    /** Is a key that the store has failed to keep sure to be found again? */
    boolean mayForget();

    /** {@code then} runs once, later, on the loop. */
    void ask(LinkRequest request, Consumer<LinkReply> then);

    /** Sends the newest state of the key soon. */
    void send(Key key);
}
