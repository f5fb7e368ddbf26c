package dev.stator.node.control;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.stator.node.config.NodeConfig;
import dev.stator.node.kernel.NodeLinks;
import dev.stator.node.linkwire.LinkPort;
import dev.stator.node.tls.TlsContexts;
import dev.stator.node.view.LinkSeen;
import dev.stator.node.view.LinkedStore;
import dev.stator.node.wire.Transport;
import io.netty.channel.ChannelFuture;
import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the node's links as the {@link LinksFile} says, and exports their metrics. The port for linked stores opens
 * when the file first exists. A file that cannot be used changes nothing, and never stops the node.
 */
public final class LinksWatcher extends Collector {
    private static final Logger log = LoggerFactory.getLogger(LinksWatcher.class);

    private final NodeConfig config;
    private final TlsContexts tls;
    private final NodeLinks links;
    private final LinkPort port;
    private volatile LinksFile used = LinksFile.NONE;
    private boolean isListening;
    private volatile String problem = "";

    public LinksWatcher(NodeConfig config, Transport transport, TlsContexts tls, NodeLinks links) {
        this.config = config;
        this.tls = tls;
        this.links = links;
        this.port = new LinkPort(transport, tls::linkServer, tls::linkClient);
    }

    /** Reads the file. Blocks, so shards must not call it. One thread at a time. */
    public void check() {
        try {
            boolean exists = !Files.notExists(config.files().links());
            LinksFile next = exists ? read() : LinksFile.NONE;
            if (!next.equals(used)) {
                use(next);
            }
            if (exists && !isListening) {
                listen();
            }
            report(next.unknownFields().isEmpty() ? "" : "has unknown fields " + next.unknownFields());
        } catch (IOException e) {
            if (used.equals(LinksFile.NONE) && problem.isEmpty()) {
                use(LinksFile.UNREADABLE);
            }
            report("cannot be used: "
                    + (e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage()));
        }
    }

    /** The links, each with what is wrong with the file. Any thread. */
    public List<LinkSeen> seen() {
        String now = problem;
        return links.seen().stream()
                .map(link -> link.remarking(used.copy()).remarking(now))
                .toList();
    }

    private LinksFile read() throws IOException {
        LinksFile file = LinksFile.parse(
                Files.readAllBytes(config.files().links()),
                config.settings().clusterId(),
                config.listeners().host());
        return RestoredPodCheck.isUnknown(config.files().links()) ? file.ofCopy(RestoredPodCheck.UNKNOWN) : file;
    }

    private void report(String what) {
        String next = what.isEmpty() ? "" : config.files().links() + " " + what;
        if (!next.isEmpty() && !next.equals(problem)) {
            log.warn("{}", next);
        }
        problem = next;
    }

    private void use(LinksFile file) {
        used = file;
        if (!file.copy().isEmpty()) {
            log.warn("links are paused: {}", file.copy());
        }
        tls.trustForLinks(file.targets().stream()
                .flatMap(target -> target.authorities().stream())
                .toList());
        port.targetsChanged(file.targets());
        links.storesChanged(file.stores(), port);
        log.info(
                "links loaded stores={}",
                file.stores().stream().map(LinkedStore::name).toList());
    }

    private void listen() throws IOException {
        ChannelFuture bound = port.bind(
                        new InetSocketAddress(
                                config.listeners().bind(), config.listeners().linkPort()),
                        links)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "port " + config.listeners().linkPort() + ": "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        isListening = true;
    }

    /** Called when the shards have ended. */
    public void close() {
        port.close();
    }

    @Override
    public List<MetricFamilySamples> collect() {
        List<String> label = List.of("link", "store"); // the chart's PodMonitor overwrites "store"
        GaugeMetricFamily lag = new GaugeMetricFamily(
                "stator_link_lag_seconds",
                "Replication lag: how long the oldest key or comparison has waited for a linked store.",
                label);
        GaugeMetricFamily waiting = new GaugeMetricFamily(
                "stator_link_waiting_keys", "Keys that wait in memory for a linked store.", label);
        CounterMetricFamily sent =
                new CounterMetricFamily("stator_link_sent_bytes", "Bytes of the requests to a linked store.", label);
        for (LinkSeen link : links.seen()) {
            List<String> store = List.of(link.store().name(), link.store().name());
            lag.addMetric(store, link.lagMillis() / 1e3);
            waiting.addMetric(store, (double) link.waitingKeys());
            sent.addMetric(store, (double) port.sentBytes(link.store().clusterId()));
        }
        return List.of(lag, waiting, sent);
    }
}
