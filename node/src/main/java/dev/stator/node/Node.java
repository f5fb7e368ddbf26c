package dev.stator.node;

import dev.stator.node.build.Build;
import dev.stator.node.config.MemoryShares;
import dev.stator.node.config.NodeConfig;
import dev.stator.node.control.ClusterEventLogger;
import dev.stator.node.control.LinksWatcher;
import dev.stator.node.control.RebalanceWatcher;
import dev.stator.node.control.RollbackAcceptance;
import dev.stator.node.http.HttpServer;
import dev.stator.node.http.StoreDescription;
import dev.stator.node.http.admin.AdminServer;
import dev.stator.node.http.admin.PrometheusTelemetry;
import dev.stator.node.http.connection.Listener;
import dev.stator.node.kernel.DiskThresholds;
import dev.stator.node.kernel.Kernel;
import dev.stator.node.kernel.MembershipStart;
import dev.stator.node.kernel.Shard;
import dev.stator.node.kernel.ShardConfig;
import dev.stator.node.message.Generation;
import dev.stator.node.metrics.GcPauses;
import dev.stator.node.metrics.NodeMetrics;
import dev.stator.node.metrics.SymptomLog;
import dev.stator.node.port.BackgroundPace;
import dev.stator.node.port.ByteBudget;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Telemetry;
import dev.stator.node.rocks.RocksEngine;
import dev.stator.node.rocks.commit.RocksStatistics;
import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.rocks.directory.DiskReserve;
import dev.stator.node.rollback.DiskHistory;
import dev.stator.node.rollback.GatedNetwork;
import dev.stator.node.system.AdaptiveBudget;
import dev.stator.node.system.DiskGauge;
import dev.stator.node.system.NettyLoop;
import dev.stator.node.system.SharedBudget;
import dev.stator.node.system.SystemClock;
import dev.stator.node.system.SystemRandomness;
import dev.stator.node.tls.PemFiles;
import dev.stator.node.tls.TlsContexts;
import dev.stator.node.warmup.ClientPort;
import dev.stator.node.warmup.HttpServers;
import dev.stator.node.warmup.WarmUp;
import dev.stator.node.wire.Internode;
import dev.stator.node.wire.LocalNode;
import dev.stator.node.wire.Transport;
import dev.stator.node.wire.WireSettings;
import dev.stator.ring.Endpoint;
import dev.stator.ring.change.RebalanceSettings;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.hotspot.DefaultExports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node: the kernel's shards on Netty's loops, RocksDB, the internode port, the HTTPS port and the admin port.
 * The constructor starts the node; {@link #close} stops it without failing a request.
 */
final class Node {
    private static final Logger log = LoggerFactory.getLogger(Node.class);
    private static final int TLS_CHECK_SECONDS = 10;
    private static final int DISK_CHECK_SECONDS = 1;
    private static final int FILES_CHECK_SECONDS = 2;
    private static final int LINKS_CHECK_SECONDS = 2;
    private static final int RESERVE_DIVISOR = 20;
    private static final int OPERATIONS_MAX = 4096;
    private static final long UNREAD_MILLIS = 30_000;
    private static final long GRACE_MILLIS = 10_000;
    private static final long MIB = 1 << 20;

    private final NodeConfig config;
    private final DataDirectory directory;
    private final RocksEngine engine;
    private final EventLoopGroup loops;
    private final EventLoopGroup adminLoops;
    private final Internode internode;
    private final Kernel kernel;
    private final LinksWatcher links;
    private final DiskGauge disk;
    private final DiskReserve reserve;
    private final ClientPort clientPort;
    private final AdminServer admin;
    private volatile boolean isStopping;

    /** @param onFatal called after a bug or a disk error, when the process must end */
    Node(NodeConfig config, Consumer<Throwable> onFatal) throws IOException, InterruptedException, ExecutionException {
        this.config = config;
        NodeConfig.Listeners listeners = config.listeners();
        NodeConfig.MountedFiles files = config.files();
        int shardCount = config.resources().shards();
        MemoryShares capacity = MemoryShares.ofThisProcess();
        directory = DataDirectory.open(config.data(), config.settings());
        CollectorRegistry registry = new CollectorRegistry();
        DefaultExports.register(registry);
        GcPauses.ofThisProcess().register(registry);
        PrometheusTelemetry telemetry = new PrometheusTelemetry(registry);
        TlsContexts tls = new TlsContexts(
                Optional.of(PemFiles.ofServer(files.httpCertificate(), files.httpKey())),
                PemFiles.ofPeer(files.internodeCertificate(), files.internodeKey(), files.internodeCa()));
        Transport transport = Transport.best();
        loops = transport.loops(shardCount, new DefaultThreadFactory("shard"));
        adminLoops = transport.loops(1, new DefaultThreadFactory("admin", true));
        disk = new DiskGauge(config.data(), config.limits().diskCapacityBytes());
        reserve = new DiskReserve(directory, reserveBytes());
        reserve.beforeOpening();
        engine = RocksEngine.open(directory, rocksOptions(), failure -> {
            noteIfDiskIsFull();
            onFatal.accept(failure);
        });

        Clock clock = new SystemClock();
        Endpoint endpoint = new Endpoint(listeners.host(), listeners.httpPort(), listeners.internodePort());
        LocalNode self = new LocalNode(config.settings().clusterId(), directory.diskId(), endpoint);
        internode = new Internode(
                self,
                WireSettings.DEFAULTS.withQueueBytesMax(capacity.queueBytes(shardCount)),
                transport,
                loops,
                tls::internodeServer,
                tls::internodeClient,
                clock,
                (thread, bug) -> onFatal.accept(bug));

        List<Shard> shards = new ArrayList<>();
        List<Kernel.ShardOnLoop> running = new ArrayList<>();
        List<Ports> ports = new ArrayList<>();
        GatedNetwork gatedNetwork = new GatedNetwork();
        ByteBudget values = new SharedBudget(capacity.valueBytes());
        ByteBudget siblings = new SharedBudget(capacity.siblingBytes());
        ByteBudget copies = new SharedBudget(capacity.copyBytes());
        AdaptiveBudget background =
                new AdaptiveBudget(clock, shardCount, config.rebalance().targetP99Millis());
        for (EventExecutor executor : loops) {
            NettyLoop loop = new NettyLoop((EventLoop) executor, onFatal);
            int index = running.size();
            Ports shardPorts = new Ports(
                    clock,
                    loop,
                    gatedNetwork.to(internode.network(index)),
                    engine.storage(executor),
                    new SystemRandomness(),
                    telemetry,
                    values,
                    siblings,
                    copies,
                    new BackgroundPace(loop, background));
            Shard shard = new Shard(shardConfig(index), shardPorts);
            shards.add(shard);
            ports.add(shardPorts);
            running.add(new Kernel.ShardOnLoop(shard, loop));
        }
        EventExecutor firstLoop = loops.iterator().next();
        Generation generation = new Generation(directory.countBoot(), new SystemRandomness().bits());
        kernel = new Kernel(
                running,
                ports.get(0),
                gatedNetwork,
                MembershipStart.of(
                        generation,
                        endpoint,
                        engine.bootCounter(firstLoop),
                        new DiskHistory(
                                engine.groupsAtStart(), engine::syncedGroups, engine.lost(), directory.hadFullDisk())),
                new ClusterEventLogger(config.name(), internode, onFatal));
        new NodeMetrics(config.settings(), engine, background, shards, kernel, tls, loops, disk, internode.counts())
                .register(registry);

        links = new LinksWatcher(config, transport, tls, kernel.links()).register(registry);
        links.check();
        StoreDescription store = new StoreDescription(
                config.store(),
                config.settings(),
                config.limits().maxValueBytes(),
                config.limits().maxSiblings(),
                Build.VERSION,
                kernel.links()::seen);
        internode
                .start(
                        new InetSocketAddress(listeners.bind(), listeners.internodePort()),
                        kernel,
                        kernel,
                        new RollbackAcceptance(
                                directory, () -> kernel.quarantine().isPresent(), adminLoops, onFatal),
                        kernel)
                .toCompletableFuture()
                .get();
        StatusReader status =
                new StatusReader(config, self, kernel, shards.get(0), engine, disk, links, () -> isStopping);
        HttpServer.Limits limits = new HttpServer.Limits(capacity.bodyBytes(), capacity.bodyBytes(), UNREAD_MILLIS);
        HttpServers servers = (address, gateway, metrics) -> new HttpServer(
                new Listener(loops, transport.server(), address),
                () -> tls.http().orElseThrow(),
                gateway,
                kernel::view,
                store,
                metrics,
                limits);
        InetSocketAddress clientAddress = new InetSocketAddress(listeners.bind(), listeners.httpPort());
        clientPort = new ClientPort(
                config,
                kernel,
                internode.readyPeers(),
                () -> servers.open(clientAddress, kernel, telemetry),
                new WarmUp(
                        kernel,
                        servers,
                        new Bootstrap().group(loops).channel(transport.channel()),
                        store.maxValueBytes(),
                        telemetry),
                status::mayServe);
        clientPort.start(directory.ring().isPresent());
        admin = new AdminServer(
                new Listener(
                        adminLoops, transport.server(), new InetSocketAddress(listeners.bind(), listeners.adminPort())),
                () -> status.read(clientPort.isWarm()),
                kernel,
                store,
                registry,
                config.data(),
                telemetry,
                new HttpServer.Limits(MIB, capacity.statusBytes(), UNREAD_MILLIS));
        checkEvery(TLS_CHECK_SECONDS, "certificates", tls::reloadIfChanged);
        kernel.disk(disk.last());
        checkEvery(DISK_CHECK_SECONDS, "disk", this::checkDisk);
        checkEvery(FILES_CHECK_SECONDS, "files", () -> checkFiles(onFatal));
        checkEvery(LINKS_CHECK_SECONDS, "links", links::check);
        watchRebalanceSettings(background);
        watchSymptoms(telemetry);
        if (directory.hadFullDisk()) {
            log.info("the last process failed with a full disk");
            directory.forgetFullDisk(); // before the shards write, which may fail again
        }
        kernel.start(directory.ring());
        engine.disk(disk.last());
        engine.pace(background);
        engine.repairBy(kernel::repair);
        log.info(
                "node started name={} store={} storeId={} shards={} tls={} https={} internode={} admin={}",
                config.name(),
                config.store(),
                directory.diskId(),
                shardCount,
                TlsContexts.provider(),
                listeners.httpPort(),
                listeners.internodePort(),
                listeners.adminPort());
    }

    private void watchRebalanceSettings(AdaptiveBudget background) {
        RebalanceWatcher watcher = new RebalanceWatcher(
                config.files().internodeCa().resolveSibling(RebalanceSettings.FILE_NAME),
                config.rebalance(),
                settings -> {
                    kernel.limitTransfers(settings.maxConcurrentTransfers());
                    background.target(settings.targetP99Millis());
                });
        watcher.check();
        checkEvery(FILES_CHECK_SECONDS, "rebalance settings", watcher::check);
    }

    private void watchSymptoms(PrometheusTelemetry telemetry) {
        SymptomLog symptoms = new SymptomLog(telemetry::warn);
        checkEvery(SymptomLog.CHECK_SECONDS, "symptoms", () -> {
            RocksStatistics commits = engine.statistics();
            symptoms.check(new SymptomLog.Totals(
                    telemetry.total(Telemetry.Counter.SHED),
                    telemetry.failedRequests(),
                    commits.syncs(),
                    commits.syncNanos()));
        });
    }

    private RocksOptions rocksOptions() {
        return RocksOptions.of(
                config.name(),
                config.resources().blockCacheBytes(),
                config.resources().writeBufferBytes(),
                Runtime.getRuntime().availableProcessors(),
                diskBytes());
    }

    /** The size of the disk reserve: enough to open the database, and a small part of a small disk. */
    private long reserveBytes() {
        return Math.min(2 * config.resources().writeBufferBytes(), diskBytes() / RESERVE_DIVISOR);
    }

    private long diskBytes() {
        long whole = disk.measure().capacityBytes();
        return config.limits().diskCapacityBytes() == 0
                ? whole
                : Math.min(whole, config.limits().diskCapacityBytes());
    }

    /** Repeats a check. Logs an exception of the check, which would otherwise end the schedule. */
    private void checkEvery(int seconds, String what, Runnable check) {
        Runnable guarded = () -> {
            try {
                check.run();
            } catch (RuntimeException e) {
                if (!loops.isShuttingDown()) { // the shards of a stopping node take no task
                    log.warn("a periodic check failed and will be repeated what={} seconds={}", what, seconds, e);
                }
            }
        };
        adminLoops.scheduleWithFixedDelay(guarded, seconds, seconds, TimeUnit.SECONDS);
    }

    private void checkDisk() {
        if (!disk.isDue(engine.syncedGroups())) {
            return;
        }
        kernel.disk(disk.measure());
        engine.disk(disk.last());
        try {
            reserve.review();
        } catch (IOException e) {
            log.warn("the node cannot create or delete the disk reserve", e);
        }
    }

    /** Runs on a thread of the engine, and so with a gauge of its own. */
    private void noteIfDiskIsFull() {
        DiskGauge gauge = new DiskGauge(config.data(), config.limits().diskCapacityBytes());
        try {
            if (gauge.measure().share() >= DiskThresholds.FULL_SHARE) {
                directory.noteFullDisk();
            }
        } catch (IOException e) {
            log.warn("the node cannot note for its next start that the disk is full", e);
        }
    }

    private void checkFiles(Consumer<Throwable> onFatal) {
        try {
            engine.requireFiles();
        } catch (IOException e) {
            onFatal.accept(e);
        }
    }

    private ShardConfig shardConfig(int index) {
        return new ShardConfig(
                directory.diskId(),
                index,
                config.resources().shards(),
                config.settings(),
                config.limits().maxValueBytes(),
                config.limits().maxSiblings(),
                config.resources().recordCacheBytes() / config.resources().shards(),
                OPERATIONS_MAX,
                config.limits().hintBytesMax() / config.resources().shards(),
                config.rebalance().maxConcurrentTransfers(),
                config.lifetimes());
    }

    /**
     * Reports the node as not ready, but serves requests for another {@code lingerMillis}, until load balancers know.
     * Then it answers pending requests, closes all connections and syncs the disk. Blocks for a limited time; not on a
     * loop.
     */
    void close() throws InterruptedException, IOException {
        log.info("node stops lingerMillis={}", config.listeners().lingerMillis());
        isStopping = true;
        Optional<HttpServer> http = clientPort.stopOpening();
        if (http.isPresent()) {
            if (config.listeners().lingerMillis() > 0) {
                http.get().leave();
                Thread.sleep(config.listeners().lingerMillis());
            }
            http.get().close(GRACE_MILLIS);
        }
        CountDownLatch finished = new CountDownLatch(1);
        kernel.finishWrites(finished::countDown);
        if (!finished.await(GRACE_MILLIS, TimeUnit.MILLISECONDS)) {
            log.warn("the node stops before all forwarded writes have ended graceMillis={}", GRACE_MILLIS);
        }
        internode.close();
        engine.close();
        admin.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).addListener(ended -> links.close());
        adminLoops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        directory.close();
        log.info("node stopped");
    }
}
