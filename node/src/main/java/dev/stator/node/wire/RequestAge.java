package dev.stator.node.wire;

import dev.stator.node.message.Message;
import dev.stator.node.message.Request;
import org.jspecify.annotations.Nullable;

/** Shortens the deadline of a request by the time that it waited in queues: a timeout counts from sending. */
final class RequestAge {
    private RequestAge() {}

    /** The message with its timeouts shortened by {@code ageMillis}; null when the deadline has passed. */
    static @Nullable Message after(long ageMillis, Message message) {
        return ageMillis > 0 && message instanceof Request request ? request.aged(ageMillis) : message;
    }
}
