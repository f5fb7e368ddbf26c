package dev.stator.node.kernel;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Requester;
import dev.stator.ring.Key;
import java.util.List;
import java.util.function.Consumer;

/**
 * The entry of clients' requests into the {@link Kernel}, which implements it. The HTTP resources call it, on any
 * thread and whichever nodes own the key. {@code then} runs once, on the loop of the key's shard, by the deadline at
 * the latest, and perhaps inside the call. It must not throw: an exception on that loop ends the node.
 */
public interface Gateway {
    void get(Key key, int timeoutMillis, Consumer<ReadOutcome> then);

    void keys(KeysQuery query, int timeoutMillis, Consumer<KeysOutcome> then);

    /** @param client may end its checks on any thread */
    void write(ClientWrite write, int timeoutMillis, Requester client, Consumer<WriteOutcome> then);

    /** A write of a caller in this process. */
    default void write(ClientWrite write, int timeoutMillis, Consumer<WriteOutcome> then) {
        write(write, timeoutMillis, Requester.LOCAL, then);
    }

    /** The other stores whose contexts are valid here (PROTOCOL rule 27). */
    default List<String> linkedClusterIds() {
        return List.of();
    }
}
