package dev.stator.node.http;

import dev.stator.node.port.Requester;
import java.util.OptionalLong;

/**
 * A client that has said in {@code Stator-Deadline} when it gives up, since a proxy may keep its request open.
 *
 * @param deadline in milliseconds since 1970
 */
record DeadlineClient(Requester connection, long deadline) implements Requester {
    @Override
    public OptionalLong unseenMillis() {
        return System.currentTimeMillis() < deadline ? connection.unseenMillis() : OptionalLong.empty();
    }

    @Override
    public void check(Runnable then) {
        connection.check(then);
    }
}
