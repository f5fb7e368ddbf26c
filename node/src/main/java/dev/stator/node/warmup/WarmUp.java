package dev.stator.node.warmup;

import dev.stator.node.http.HttpServer;
import dev.stator.node.http.admin.PrometheusTelemetry;
import dev.stator.node.http.connection.Listener;
import dev.stator.node.kernel.Gateway;
import dev.stator.node.tls.TlsContexts;
import dev.stator.ring.Key;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.prometheus.client.CollectorRegistry;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends gets and puts over new TLS connections to a second HTTPS server of this node, until the JVM has compiled their
 * code. That server listens on loopback, and has a {@link DryRunGateway} behind it.
 */
public final class WarmUp {
    private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

    /** The optimizing compiler takes a method after some thousand calls. */
    private static final int REQUESTS_MIN = 10_000;

    /** The work is done when the compilers have then been busy for less than this share of a second. */
    private static final double COMPILING_SHARE_MAX = 0.25;

    private static final int HTTP2_EVERY = 3;
    private static final long LOOK_MILLIS = 50;
    private static final long CLOSE_MILLIS = 100;

    private final Gateway kernel;
    private final HttpServers servers;
    private final Bootstrap sockets;
    private final int maxValueBytes;
    private final PrometheusTelemetry metrics;
    private final String prefix = "warm-up-" + UUID.randomUUID() + "-";
    private final AtomicInteger answers = new AtomicInteger();
    private long lookedNanos = System.nanoTime();
    private long compiledMillis;

    /**
     * @param sockets has the loops and the kind of sockets
     * @param metrics those of the node, which must not count the warm-up
     */
    public WarmUp(
            Gateway kernel, HttpServers servers, Bootstrap sockets, int maxValueBytes, PrometheusTelemetry metrics) {
        this.kernel = kernel;
        this.servers = servers;
        this.sockets = sockets;
        this.maxValueBytes = maxValueBytes;
        this.metrics = metrics;
    }

    /** Blocks until the work is done, or until there is a reason to end sooner. */
    void run(Supplier<Optional<String>> reasonToEnd) throws InterruptedException {
        long began = System.nanoTime();
        log.info("warm-up begins; the node serves as a replica, but no clients yet");
        InetAddress loopback = InetAddress.getLoopbackAddress();
        HttpServer server = servers.open(
                new InetSocketAddress(loopback, 0),
                new DryRunGateway(kernel, Key.of(prefix)),
                new PrometheusTelemetry(new CollectorRegistry()));
        metrics.countCoordination(false);
        try {
            String reason = send(new InetSocketAddress(loopback, server.port()), reasonToEnd);
            log.info(
                    "warm-up ends: {}; requests={} millis={}",
                    reason,
                    answers.get(),
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
        } finally {
            server.close(CLOSE_MILLIS);
            metrics.countCoordination(true);
        }
    }

    /** Has one request under way, so that the messages of peers wait little behind it. Returns why it has ended. */
    private String send(InetSocketAddress server, Supplier<Optional<String>> reasonToEnd) throws InterruptedException {
        SslContext http1 = TlsContexts.ofOwnPort(ApplicationProtocolNames.HTTP_1_1);
        SslContext http2 = TlsContexts.ofOwnPort(ApplicationProtocolNames.HTTP_2);
        for (int count = 1; ; count++) {
            boolean isHttp2 = count % HTTP2_EVERY == 0;
            Channel connection = sockets.clone()
                    .handler(Listener.each(channel -> new WarmUpClient(
                            channel, isHttp2 ? http2 : http1, isHttp2, prefix, maxValueBytes, answers)))
                    .connect(server)
                    .channel();
            do {
                Optional<String> reason = isCompiled() ? Optional.of("the code is compiled") : reasonToEnd.get();
                if (reason.isPresent()) {
                    connection.close();
                    return reason.get();
                }
            } while (!connection.closeFuture().await(LOOK_MILLIS));
        }
    }

    private boolean isCompiled() {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lookedNanos);
        if (millis < 1_000) {
            return false;
        }
        long before = compiledMillis;
        lookedNanos = System.nanoTime();
        compiledMillis = compiledMillis();
        return answers.get() >= REQUESTS_MIN && compiledMillis - before < COMPILING_SHARE_MAX * millis;
    }

    private static long compiledMillis() {
        CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
        return compilers == null ? 0 : compilers.getTotalCompilationTime();
    }
}
