package dev.stator.operator.fake;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpHeaders;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.mockwebserver.dsl.HttpMethod;
import io.fabric8.mockwebserver.http.Buffer;
import io.fabric8.mockwebserver.http.Headers;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Passes each request to the API in the thread that sends it, since sockets would take most of the time of long tests.
 * Only watches use a socket.
 */
final class DirectHttpClient
        extends StandardHttpClient<DirectHttpClient, DirectHttpClient.Factory, DirectHttpClient.Builder> {

    static final class Factory implements HttpClient.Factory {
        private final FakeApi api;
        private final boolean hasWatches;

        Factory(FakeApi api, boolean hasWatches) {
            this.hasWatches = hasWatches;
            this.api = api;
        }

        @Override
        public Builder newBuilder() {
            return new Builder(this);
        }
    }

    static final class Builder extends StandardHttpClientBuilder<DirectHttpClient, Factory, Builder> {
        Builder(Factory factory) {
            super(factory);
        }

        @Override
        public DirectHttpClient build() {
            return client == null
                    ? new DirectHttpClient(
                            this, new AtomicBoolean(), clientFactory.api, clientFactory.hasWatches ? watches() : null)
                    : new DirectHttpClient(this, client.getClosed(), client.api, client.watches);
        }

        private static StandardHttpClient<?, ?, ?> watches() {
            return (StandardHttpClient<?, ?, ?>) ((HttpClient.Factory) new JdkHttpClientFactory())
                    .newBuilder()
                    .build();
        }

        @Override
        protected Builder newInstance(Factory factory) {
            return new Builder(factory);
        }
    }

    private final FakeApi api;
    private final @Nullable StandardHttpClient<?, ?, ?> watches;

    private DirectHttpClient(
            Builder builder, AtomicBoolean closed, FakeApi api, @Nullable StandardHttpClient<?, ?, ?> watches) {
        super(builder, closed);
        this.api = api;
        this.watches = watches;
    }

    @Override
    public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
            StandardWebSocketBuilder socket, WebSocket.Listener listener) {
        return Objects.requireNonNull(watches, "a watch needs FakeCluster.withWatches")
                .buildWebSocketDirect(socket, listener);
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        MockResponse response;
        synchronized (api) {
            response = api.dispatch(recorded(request));
        }
        Buffer body = response.getBody();
        return CompletableFuture.completedFuture(new Response(
                response.getHeaders().toMultimap(),
                request,
                response.code(),
                new Body(body == null ? new byte[0] : body.getBytes(), consumer)));
    }

    private static RecordedRequest recorded(StandardHttpRequest request) {
        URI uri = request.uri();
        String path = uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
        Headers.Builder headers = Headers.builder();
        request.headers().forEach((name, values) -> values.forEach(value -> headers.add(name, value)));
        if (request.getContentType() != null) {
            headers.setHeader("Content-Type", request.getContentType());
        }
        String body = request.bodyString() == null ? "" : request.bodyString();
        return new RecordedRequest(
                "HTTP/1.1",
                HttpMethod.valueOf(request.method()),
                path,
                headers.build(),
                new Buffer(body.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    protected void doClose() {
        if (watches != null) {
            watches.close();
        }
    }

    private static final class Response extends StandardHttpHeaders implements HttpResponse<AsyncBody> {
        private final HttpRequest request;
        private final int code;
        private final AsyncBody body;

        Response(Map<String, List<String>> headers, HttpRequest request, int code, AsyncBody body) {
            super(headers);
            this.request = request;
            this.code = code;
            this.body = body;
        }

        @Override
        public int code() {
            return code;
        }

        @Override
        public AsyncBody body() {
            return body;
        }

        @Override
        public HttpRequest request() {
            return request;
        }

        @Override
        public Optional<HttpResponse<?>> previousResponse() {
            return Optional.empty();
        }
    }

    /** A body that is delivered as a whole when it is requested. */
    private static final class Body implements AsyncBody {
        private final byte[] bytes;
        private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private boolean isTaken;

        Body(byte[] bytes, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
            this.bytes = bytes;
            this.consumer = consumer;
        }

        @Override
        public void consume() {
            if (isTaken) { // the consumer asks for more
                return;
            }
            isTaken = true;
            try {
                consumer.consume(List.of(ByteBuffer.wrap(bytes)), this);
                done.complete(null);
            } catch (Exception e) { // the interface passes on all exceptions
                done.completeExceptionally(e);
            }
        }

        @Override
        public CompletableFuture<Void> done() {
            return done;
        }

        @Override
        public void cancel() {
            done.cancel(false);
        }
    }
}
