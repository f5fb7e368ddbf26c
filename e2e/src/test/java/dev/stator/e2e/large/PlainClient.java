package dev.stator.e2e.large;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.pool.AbstractChannelPoolHandler;
import io.netty.channel.pool.ChannelPool;
import io.netty.channel.pool.ChannelPoolHandler;
import io.netty.channel.pool.FixedChannelPool;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.concurrent.FutureListener;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client as most languages have one, behind a Service. It knows no ring, and repeats no request. The ready nodes take
 * turns, and a request opens a new HTTP/1.1 connection if none to its node is idle. With {@value #CONNECTIONS_MAX}
 * connections to that node, it waits for one.
 */
final class PlainClient implements AutoCloseable {
    private static final int CONNECTIONS_MAX = 32;
    private static final int SILENT_SECONDS_MAX = 10;
    private static final int ANSWER_BYTES_MAX = 16 << 20;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Map<URI, ChannelPool> pools = new HashMap<>();
    private final SslContext tls;
    private volatile List<URI> ready = List.of();
    private int turn;

    PlainClient(Path ca) throws IOException {
        tls = SslContextBuilder.forClient().trustManager(ca.toFile()).build();
    }

    /** Sends all further requests to these nodes. Any thread. */
    void useOnly(List<Node> nodes) {
        ready = nodes.stream().map(node -> URI.create(node.url())).toList();
    }

    /** Completes exceptionally unless the node has read or written the key. Any thread. */
    CompletableFuture<?> send(HttpMethod method, String key, byte[] body) {
        CompletableFuture<?> answer = new CompletableFuture<>();
        loop.execute(() -> {
            List<URI> nodes = ready;
            URI node = nodes.get(turn++ % nodes.size());
            FullHttpRequest request = new DefaultFullHttpRequest(
                    HttpVersion.HTTP_1_1, method, "/v1/keys/" + key, Unpooled.wrappedBuffer(body));
            request.headers().set(HttpHeaderNames.HOST, node.getAuthority());
            HttpUtil.setContentLength(request, body.length);
            ChannelPool pool = pools.computeIfAbsent(node, this::pool);
            var _ = pool.acquire().addListener((FutureListener<Channel>) acquired -> {
                if (acquired.isSuccess()) {
                    exchange(pool, acquired.getNow(), request, answer);
                } else {
                    answer.completeExceptionally(acquired.cause());
                }
            });
        });
        return answer;
    }

    private void exchange(ChannelPool pool, Channel channel, FullHttpRequest request, CompletableFuture<?> answer) {
        Future<?> limit = loop.schedule(
                () -> channel.pipeline().fireExceptionCaught(new JobFailure("a node has not answered")),
                SILENT_SECONDS_MAX,
                TimeUnit.SECONDS);
        Runnable atEnd = () -> {
            limit.cancel(false);
            var _ = pool.release(channel);
        };
        channel.pipeline().get(Exchange.class).begin(atEnd, answer);
        channel.writeAndFlush(request, channel.voidPromise());
    }

    private ChannelPool pool(URI node) {
        Bootstrap sockets = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .remoteAddress(node.getHost(), node.getPort());
        ChannelPoolHandler pipeline = new AbstractChannelPoolHandler() {
            @Override
            public void channelCreated(Channel made) {
                made.pipeline()
                        .addLast(
                                tls.newHandler(made.alloc(), node.getHost(), node.getPort()),
                                new HttpClientCodec(),
                                new HttpObjectAggregator(ANSWER_BYTES_MAX),
                                new Exchange());
            }
        };
        return new FixedChannelPool(sockets, pipeline, CONNECTIONS_MAX);
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** Ends the request of a connection. */
    private static final class Exchange extends SimpleChannelInboundHandler<FullHttpResponse> {
        private Runnable release = () -> {};
        private CompletableFuture<?> answer = CompletableFuture.completedFuture(null);

        void begin(Runnable atEnd, CompletableFuture<?> then) {
            release = atEnd;
            answer = then;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            if (!HttpUtil.isKeepAlive(response)) {
                var _ = context.close();
            }
            boolean isServed = response.status().code() <= 300; // 300 has siblings
            end(
                    isServed
                            ? null
                            : new JobFailure("a node has answered " + response.status() + ": "
                                    + response.content().toString(StandardCharsets.UTF_8)));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var _ = context.close();
            end(cause);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(new JobFailure("a node has closed the connection"));
        }

        private void end(@Nullable Throwable failure) {
            if (failure == null ? answer.complete(null) : answer.completeExceptionally(failure)) {
                release.run();
            }
        }
    }
}
