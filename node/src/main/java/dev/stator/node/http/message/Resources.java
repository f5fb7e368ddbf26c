package dev.stator.node.http.message;

import io.netty.handler.codec.http.HttpMethod;
import java.util.Optional;
import java.util.function.Consumer;

/** The resources of a port. Any thread. */
public interface Resources {
    /** Answers a request once, now or later, on any loop. */
    void handle(Incoming request, Consumer<Answer> then);

    /** Why the node refuses a request, if its method and target are enough to know. */
    Optional<Problem> refusalOf(HttpMethod method, String uri);
}
