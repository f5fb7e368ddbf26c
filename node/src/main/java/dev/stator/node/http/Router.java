package dev.stator.node.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.util.Optional;
import java.util.function.Consumer;

/** Passes a request to the resource of its target, or refuses it. Any thread. */
final class Router implements Resources {
    private final KeyResource keys;
    private final KeyListResource list;
    private final RingResource ring;

    Router(KeyResource keys, KeyListResource list, RingResource ring) {
        this.keys = keys;
        this.list = list;
        this.ring = ring;
    }

    @Override
    public void handle(Incoming request, Consumer<Answer> then) {
        HttpMethod method = request.head().method();
        HttpHeaders headers = request.head().headers();
        try {
            Target target = targetOf(method, request.head().uri());
            if (target instanceof Target.OfKey key) {
                handleKey(key, request, then);
            } else if (target instanceof Target.OfKeys ofKeys) {
                Preconditions.requireNone(headers);
                Accept.of(headers.getAll(HttpHeaderNames.ACCEPT)).requireOneOf(KeyListResource.MEDIA_TYPES);
                list.get(ofKeys, timeoutMillis(headers, request.waitedMillis()), then);
            } else {
                Preconditions.requireNone(headers);
                then.accept(read(target));
            }
        } catch (Refused e) {
            then.accept(refusal(method, e.problem()));
        }
    }

    private Answer read(Target target) throws Refused {
        if (target instanceof Target.OfRing ofRing) {
            return ring.ring(ofRing.withOwners());
        } else if (target instanceof Target.OfLocation location) {
            return ring.locate(location.key());
        } else if (target instanceof Target.OfStore) {
            return ring.store();
        }
        throw new IllegalStateException("no such target: " + target);
    }

    @Override
    public Optional<Problem> refusalOf(HttpMethod method, String uri) {
        try {
            targetOf(method, uri);
            return Optional.empty();
        } catch (Refused e) {
            return Optional.of(e.problem());
        }
    }

    private static Target targetOf(HttpMethod method, String uri) throws Refused {
        Target target = Target.of(uri);
        boolean isKey = target instanceof Target.OfKey;
        if (!isRead(method) && !(isKey && isWrite(method))) {
            String allowed = isKey ? "GET, HEAD, PUT, DELETE" : "GET, HEAD";
            throw new Refused(Problem.of(405, "method-not-allowed", method + " is not for this path")
                    .withHeader("allow", allowed));
        }
        return target;
    }

    private void handleKey(Target.OfKey target, Incoming request, Consumer<Answer> then) throws Refused {
        HttpMethod method = request.head().method();
        HttpHeaders headers = request.head().headers();
        int timeout = timeoutMillis(headers, request.waitedMillis());
        if (isRead(method)) {
            keys.get(target, headers, timeout, then);
        } else if (method.equals(HttpMethod.PUT)) {
            keys.put(target, headers, request.body(), timeout, request.client(), then);
        } else {
            keys.delete(target, headers, timeout, request.client(), then);
        }
    }

    private static int timeoutMillis(HttpHeaders headers, int waitedMillis) throws Refused {
        int timeout = RequestOptions.timeoutMillis(headers) - waitedMillis;
        if (timeout <= 0) {
            throw new Refused(KeyResource.late());
        }
        return timeout;
    }

    private static boolean isRead(HttpMethod method) {
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    }

    private static boolean isWrite(HttpMethod method) {
        return method.equals(HttpMethod.PUT) || method.equals(HttpMethod.DELETE);
    }

    /** The answer to a refused request; for a write it says that nothing was applied. */
    static Answer refusal(HttpMethod method, Problem problem) {
        return (isRead(method) ? problem : problem.ofWrite()).answer();
    }
}
