package dev.stator.node.http.admin;

import dev.stator.node.http.HttpServer;
import dev.stator.node.http.RingResource;
import dev.stator.node.http.StoreDescription;
import dev.stator.node.http.connection.DateLine;
import dev.stator.node.http.connection.ExchangeHandler;
import dev.stator.node.http.connection.Listener;
import dev.stator.node.http.message.Resources;
import dev.stator.node.kernel.Gateway;
import dev.stator.node.kernel.NodeStatus;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import io.netty.channel.Channel;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.Future;
import io.prometheus.client.CollectorRegistry;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The admin port (docs/reference/API.md): plain HTTP/1.1 for kubelet and Prometheus, read-only, with the same errors as
 * the HTTPS port. It has its own event loop, so that a large scrape does not delay clients.
 */
public final class AdminServer {
    private static final int BODY_MAX_BYTES = 1024;

    private final Channel listener;
    private final Future<?> sampling;

    public AdminServer(
            Listener at,
            Supplier<NodeStatus> status,
            Gateway gateway,
            StoreDescription store,
            CollectorRegistry registry,
            Path data,
            Telemetry telemetry,
            HttpServer.Limits limits)
            throws InterruptedException {
        ConsolePages console = new ConsolePages(
                () -> status.get().ring(), new RingResource(() -> status.get().view(), store), gateway, registry);
        this.sampling = at.loops()
                .next()
                .scheduleAtFixedRate(
                        console::sampleLatencies,
                        LatencyHistory.SAMPLE_SECONDS,
                        LatencyHistory.SAMPLE_SECONDS,
                        TimeUnit.SECONDS);
        Resources pages = new AdminPages(status, registry, data, store.version(), console);
        ExchangeHandler.Budgets budgets = limits.budgets(telemetry);
        DateLine date = new DateLine();
        this.listener = at.bind(channel -> channel.pipeline()
                .addLast(
                        new IdleStateHandler(0, 0, HttpServer.IDLE_SECONDS),
                        HttpServer.codec(),
                        new ExchangeHandler(
                                pages, budgets, BODY_MAX_BYTES, false, () -> false, date, _ -> () -> Requester.LOCAL)));
    }

    public int port() {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    public void close() throws InterruptedException {
        sampling.cancel(false);
        listener.close().sync();
    }
}
