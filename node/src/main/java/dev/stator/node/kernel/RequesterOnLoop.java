package dev.stator.node.kernel;

import dev.stator.node.port.Requester;
import java.util.OptionalLong;

/** Moves the end of a check from the loop of the client's connection to that of the key's shard. */
record RequesterOnLoop(Requester client, Loop loop) implements Requester {
    @Override
    public OptionalLong unseenMillis() {
        return client.unseenMillis();
    }

    @Override
    public void check(Runnable then) {
        client.check(() -> loop.execute(then));
    }
}
