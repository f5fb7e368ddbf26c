package dev.stator.node.http;

import dev.stator.node.http.batch.BatchResource;
import dev.stator.node.http.key.KeyListResource;
import dev.stator.node.http.key.KeyResource;
import dev.stator.node.http.key.Preconditions;
import dev.stator.node.http.key.RequestOptions;
import dev.stator.node.http.message.Accept;
import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Incoming;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Refused;
import dev.stator.node.http.message.Resources;
import dev.stator.node.http.message.Target;
import dev.stator.node.port.Requester;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Passes a request to the resource of its target, such as {@link KeyResource}, or refuses it. Any thread. */
final class Router implements Resources {
    private final KeyResource keys;
    private final KeyListResource list;
    private final BatchResource batches;
    private final RingResource ring;
    private final byte[] openApi = openApi();

    Router(KeyResource keys, KeyListResource list, BatchResource batches, RingResource ring) {
        this.keys = keys;
        this.list = list;
        this.batches = batches;
        this.ring = ring;
    }

    private static byte[] openApi() {
        try (InputStream file = Router.class.getResourceAsStream("openapi.yaml")) {
            return Objects.requireNonNull(file, "the build has left out openapi.yaml")
                    .readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void handle(Incoming request, Consumer<Answer> then) {
        HttpMethod method = request.head().method();
        try {
            Target target = targetOf(method, request.head().uri());
            String ignored = UnusedInput.of(request);
            route(
                    target,
                    request,
                    ignored.isEmpty() ? then : answer -> then.accept(answer.header(Headers.IGNORED, ignored)));
        } catch (Refused e) {
            then.accept(e.problem().answerTo(method));
        }
    }

    private void route(Target target, Incoming request, Consumer<Answer> then) throws Refused {
        HttpMethod method = request.head().method();
        HttpHeaders headers = request.head().headers();
        OptionalLong deadline = RequestOptions.deadline(headers);
        switch (target) {
            case Target.OfKey key -> {
                int timeout = timeoutMillis(headers, request.waitedMillis());
                if (Incoming.isRead(method)) {
                    keys.get(key, headers, timeout, then);
                } else if (method.equals(HttpMethod.PUT)) {
                    keys.put(key, headers, request.body(), timeout, client(request, deadline), then);
                } else if (method.equals(HttpMethod.PATCH)) {
                    keys.patch(key, headers, request.body(), timeout, client(request, deadline), then);
                } else if (method.equals(HttpMethod.POST)) {
                    keys.touch(key, headers, request.body(), timeout, client(request, deadline), then);
                } else {
                    keys.delete(key, headers, timeout, client(request, deadline), then);
                }
            }
            case Target.OfKeys ofKeys -> {
                Preconditions.requireNone(headers);
                Accept.of(headers.getAll(HttpHeaderNames.ACCEPT)).requireOneOf(KeyListResource.MEDIA_TYPES);
                list.get(ofKeys, timeoutMillis(headers, request.waitedMillis()), then);
            }
            case Target.OfBatch _ ->
                batches.post(request, timeoutMillis(headers, request.waitedMillis()), client(request, deadline), then);
            case Target.OfRing ofRing -> {
                Preconditions.requireNoMatch(headers);
                then.accept(ring.ring(ofRing.withOwners(), headers));
            }
            default -> {
                Preconditions.requireNone(headers);
                then.accept(read(target));
            }
        }
    }

    private static Requester client(Incoming request, OptionalLong deadline) {
        return deadline.isEmpty() ? request.client() : new DeadlineClient(request.client(), deadline.getAsLong());
    }

    private Answer read(Target target) throws Refused {
        return switch (target) {
            case Target.OfLocation location -> ring.locate(location.key());
            case Target.OfStore _ -> ring.store();
            case Target.OfOpenApi _ ->
                new Answer(200)
                        .header(HttpHeaderNames.CONTENT_TYPE, "application/yaml")
                        .body(openApi);
            default -> throw new IllegalStateException("no such target: " + target);
        };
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
        boolean isBatch = target instanceof Target.OfBatch;
        if (isBatch ? !method.equals(HttpMethod.POST) : !Incoming.isRead(method) && !(isKey && isWrite(method))) {
            String allowed = isBatch ? "POST" : isKey ? "GET, HEAD, PUT, PATCH, POST, DELETE" : "GET, HEAD";
            String capitals = method.name().toUpperCase(Locale.ROOT);
            String detail = List.of(allowed.split(", ")).contains(capitals)
                    ? "a method is written in capitals: send " + capitals + ", not " + method
                    : method + " is not allowed on this path";
            throw new Refused(Problem.of(405, "method-not-allowed", detail).withHeader("allow", allowed));
        }
        return target;
    }

    private static int timeoutMillis(HttpHeaders headers, int waitedMillis) throws Refused {
        int timeout = RequestOptions.timeoutMillis(headers) - waitedMillis;
        if (timeout <= 0) {
            throw new Refused(KeyResource.late());
        }
        return timeout;
    }

    private static boolean isWrite(HttpMethod method) {
        return method.equals(HttpMethod.PUT)
                || method.equals(HttpMethod.PATCH)
                || method.equals(HttpMethod.POST)
                || method.equals(HttpMethod.DELETE);
    }
}
