package dev.stator.node.warmup;

import dev.stator.node.config.NodeConfig;
import dev.stator.node.http.HttpServer;
import dev.stator.node.kernel.Kernel;
import dev.stator.node.view.ClusterView;
import dev.stator.node.wire.ReadyPeers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the HTTPS port of a node that starts, on a thread of its own:
 *
 * <ol>
 *   <li>The port stays closed while the node asks its peers about itself. A node that is not ready for another reason
 *       opens it, so that its answers name that reason.
 *   <li>When only the {@link WarmUp} is missing, the port is closed for as long as that runs. A client that knows the
 *       ring then takes the node for down, in every release, and so does a load balancer.
 *   <li>The port opens, and the node is ready.
 * </ol>
 */
public final class ClientPort {
    private static final Logger log = LoggerFactory.getLogger(ClientPort.class);
    private static final long LOOK_MILLIS = 20;

    /** Leaves time to end the warm-up and to open the port. */
    private static final long ENDING_MILLIS = 500;

    /** Binds the port. */
    public interface Server {
        HttpServer open() throws InterruptedException;
    }

    private final NodeConfig config;
    private final Kernel kernel;
    private final ReadyPeers peers;
    private final Server server;
    private final WarmUp warmUp;
    private final Thread thread = new Thread(this::openWhenWarm, "warm-up");
    private final BooleanSupplier mayServe;
    private @Nullable ClusterView decidedOn;
    private volatile @Nullable HttpServer open;
    private volatile boolean isWarm;
    private volatile boolean isStopping;

    /** @param mayServe whether the node is ready but for its warm-up; any thread */
    public ClientPort(
            NodeConfig config,
            Kernel kernel,
            ReadyPeers peers,
            Server server,
            WarmUp warmUp,
            BooleanSupplier mayServe) {
        this.config = config;
        this.kernel = kernel;
        this.peers = peers;
        this.server = server;
        this.warmUp = warmUp;
        this.mayServe = mayServe;
    }

    /**
     * @param hasRing whether the node starts with a ring, and so may be known to clients
     * @throws IOException if another process has the port
     */
    public void start(boolean hasRing) throws IOException, InterruptedException {
        NodeConfig.Listeners listeners = config.listeners();
        try (Socket trial = new Socket()) {
            trial.setReuseAddress(true);
            trial.bind(new InetSocketAddress(listeners.bind(), listeners.httpPort()));
        }
        if (!hasRing) {
            open();
        }
        thread.start();
    }

    /** Whether the warm-up has ended or was left out, and the port is open. Any thread. */
    public boolean isWarm() {
        return isWarm;
    }

    /** Ends a warm-up, and returns the server if the port is open. Blocks; not on a loop. */
    public Optional<HttpServer> stopOpening() throws InterruptedException {
        isStopping = true;
        thread.join();
        return Optional.ofNullable(open);
    }

    private void openWhenWarm() {
        try {
            awaitAllButTheWarmUp();
            long endNanos = System.nanoTime()
                    + TimeUnit.MILLISECONDS.toNanos(config.listeners().warmUpMillis() - ENDING_MILLIS);
            Optional<String> reason = reasonToEnd(endNanos);
            if (reason.isPresent()) {
                log.info("warm-up is left out: {}", reason.get());
            } else {
                close();
                warmUp.run(() -> reasonToEnd(endNanos));
            }
            if (!isStopping) {
                open();
                isWarm = true;
                peers.beganToServe();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitAllButTheWarmUp() throws InterruptedException {
        while (!isStopping) {
            boolean hasAsked = kernel.view().isPresent() && !kernel.isAsking();
            if (mayServe.getAsBoolean()) {
                return;
            } else if (hasAsked) {
                open();
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }

    private Optional<String> reasonToEnd(long endNanos) {
        if (isStopping) {
            return Optional.of("the node is stopping");
        } else if (System.nanoTime() - endNanos >= 0) {
            return Optional.of("its limit is " + config.listeners().warmUpMillis() + " ms");
        } else if (!mayServe.getAsBoolean()) {
            return Optional.of("the node is not ready for another reason");
        }
        ClusterView view = kernel.view().orElseThrow();
        if (view == decidedOn) { // the decision reads all partitions
            return Optional.empty();
        }
        decidedOn = view;
        return WarmUpDecision.reasonToServe(view, config.settings(), peers.readyBeforeThisNode());
    }

    private void open() throws InterruptedException {
        if (open == null) {
            open = server.open();
        }
    }

    private void close() throws InterruptedException {
        HttpServer closing = open;
        if (closing != null) {
            open = null;
            closing.close(ENDING_MILLIS);
        }
    }
}
