package dev.stator.node.linkwire;

import dev.stator.node.kernel.LinkInbox;
import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.Message;
import dev.stator.node.port.LinkNetwork;
import dev.stator.node.wire.Names;
import dev.stator.node.wire.Transport;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The port for linked stores, and one connection to each of them. All of it runs on a loop of its own, so that the
 * shards neither encode nor encrypt for links. A connection is renewed every ten minutes, so that load balancers spread
 * them. Any thread may call.
 */
public final class LinkPort implements LinkNetwork, AutoCloseable {
    private static final int DIAL_MILLIS = 3_000;
    private static final long RENEW_MILLIS = 600_000;
    private static final long SILENT_SECONDS = 60;

    /** A younger connection is kept, since several shards complain of the one before it. */
    private static final long RECONNECT_MILLIS = 2_000;

    private final Transport transport;
    private final EventLoop loop;
    private final Supplier<SslContext> serverTls;
    private final Supplier<SslContext> clientTls;
    private final Names names = new Names();
    private final Map<String, OutboundLink> connections = new HashMap<>(); // these maps are by cluster id
    private final Map<String, Integer> dials = new HashMap<>();
    private final Map<String, Long> sentBytes = new ConcurrentHashMap<>();
    private volatile List<LinkTarget> targets = List.of();

    /** The TLS contexts trust the authorities of all linked stores. */
    public LinkPort(Transport transport, Supplier<SslContext> serverTls, Supplier<SslContext> clientTls) {
        this.transport = transport;
        this.loop = transport.loops(1, new DefaultThreadFactory("link", true)).next();
        this.serverTls = serverTls;
        this.clientTls = clientTls;
    }

    /** Listens at {@code address}; the future ends when the port is bound. */
    public ChannelFuture bind(InetSocketAddress address, LinkInbox inbox) {
        return transport
                .server()
                .group(loop)
                .childHandler(pipeline(serverTls, () -> new InboundLink(() -> targets, inbox)))
                .bind(address);
    }

    public void targetsChanged(List<LinkTarget> next) {
        List<LinkTarget> gone =
                targets.stream().filter(target -> !next.contains(target)).toList();
        targets = next;
        loop.execute(() -> gone.forEach(target -> retire(target.clusterId(), 0)));
    }

    public long sentBytes(String clusterId) {
        return sentBytes.getOrDefault(clusterId, 0L);
    }

    @Override
    public void ask(String clusterId, LinkProfile own, LinkRequest request, Consumer<LinkReply> then) {
        long stampMillis = LinkFrames.nowMillis();
        loop.execute(() -> {
            for (LinkTarget target : targets) {
                if (target.clusterId().equals(clusterId)) {
                    retire(clusterId, RENEW_MILLIS);
                    connections.computeIfAbsent(clusterId, _ -> dial(target)).ask(own, request, stampMillis, then);
                }
            }
        });
    }

    @Override
    public void reconnect(String clusterId) {
        loop.execute(() -> retire(clusterId, RECONNECT_MILLIS));
    }

    /** Gives a connection of that age no further requests. Those on their way get their time. */
    private void retire(String clusterId, long ageMillis) {
        OutboundLink link = connections.get(clusterId);
        if (link != null && (link.isEnded() || link.ageMillis() >= ageMillis)) {
            connections.remove(clusterId);
            loop.schedule(link::close, Message.AGE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        }
    }

    /** Addresses take turns, from a random one on, and so do those behind one name. */
    private OutboundLink dial(LinkTarget target) {
        int turn = dials.merge(
                target.clusterId(), ThreadLocalRandom.current().nextInt(1 << 16), (last, first) -> last + 1);
        int count = target.addresses().size();
        InetSocketAddress address = target.addresses().get(Math.floorMod(turn, count));
        OutboundLink link =
                new OutboundLink(target, address, bytes -> sentBytes.merge(target.clusterId(), bytes, Long::sum));
        Future<List<InetAddress>> hosts = names.resolve(address.getHostString(), loop);
        hosts.addListener(resolved -> loop.execute(() -> {
            if (hosts.isSuccess()) {
                connect(
                        link,
                        hosts.getNow()
                                .get(Math.floorMod(turn / count, hosts.getNow().size())),
                        address.getPort());
            } else {
                link.failed(hosts.cause());
            }
        }));
        return link;
    }

    private void connect(OutboundLink link, InetAddress host, int port) {
        new Bootstrap()
                .group(loop)
                .channel(transport.channel())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, DIAL_MILLIS)
                .option(ChannelOption.AUTO_CLOSE, false) // after a failed write, the reason of a refusal is still read
                .handler(pipeline(clientTls, () -> link))
                .connect(host, port)
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        link.failed(connected.cause());
                    }
                });
    }

    private static ChannelInitializer<SocketChannel> pipeline(Supplier<SslContext> tls, Supplier<LinkFrames> end) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                channel.config().setTcpNoDelay(true);
                channel.pipeline()
                        .addLast(
                                new ReadTimeoutHandler(SILENT_SECONDS, TimeUnit.SECONDS),
                                tls.get().newHandler(channel.alloc()),
                                end.get());
            }
        };
    }

    /** Closes all connections. No shard may call afterwards. */
    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        names.close();
    }
}
