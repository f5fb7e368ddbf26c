package dev.stator.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.stator.node.config.MemoryShares;
import dev.stator.node.config.NodeConfig;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main class of the node process: {@code NodeMain /path/node.properties}, or without arguments to read environment
 * variables. The exit code is 0 after a signal, 2 if the node cannot start, and 3 after a bug or disk error. Kubelet or
 * the supervisor of the command restarts the process.
 */
public final class NodeMain {
    private static final Logger log = LoggerFactory.getLogger(NodeMain.class);
    private static final String NETTY_DIRECT_MEMORY = "io.netty.maxDirectMemory";
    private static final int REFUSED = 2;
    private static final int BROKEN = 3;

    private NodeMain() {}

    public static void main(String[] args) {
        if (args.length > 1) {
            System.err.println(
                    "usage: NodeMain [FILE]; FILE is a properties file; without it, the node reads STATOR_* variables");
            System.exit(REFUSED);
        }
        boundDirectMemory();
        AtomicBoolean isBroken = new AtomicBoolean();
        Thread.setDefaultUncaughtExceptionHandler((thread, bug) -> end(isBroken, bug));
        try {
            NodeConfig config =
                    args.length == 1 ? NodeConfig.read(Path.of(args[0])) : NodeConfig.ofEnvironment(System.getenv());
            AtomicReference<@Nullable Node> running = new AtomicReference<>();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(running.get()), "stop"));
            running.set(new Node(config, cause -> end(isBroken, cause)));
            new CountDownLatch(1).await(); // until a signal comes
        } catch (NodeConfig.InvalidException e) {
            System.err.println(e.getMessage());
            System.exit(REFUSED);
        } catch (IOException | RuntimeException | ExecutionException e) {
            log.error("the node cannot start", e);
            System.err.println("the node cannot start: " + e.getMessage());
            Runtime.getRuntime().halt(REFUSED); // without the hook, which ends with 0
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Limits Netty's direct memory, which may otherwise grow as large as the heap. Netty reads the property once. */
    private static void boundDirectMemory() {
        String flag = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxDirectMemorySize")
                .getValue();
        if (flag.equals("0")
                && System.getProperty(NETTY_DIRECT_MEMORY) == null) { // otherwise the command line sets the limit
            System.setProperty(
                    NETTY_DIRECT_MEMORY,
                    Long.toString(MemoryShares.ofThisProcess().directBytes()));
        }
    }

    /**
     * Ends the process after a signal, with 0 where Java would end with 143.
     *
     * @param node null if it has not started yet, and so has nothing to end
     */
    private static void stop(@Nullable Node node) {
        try {
            if (node != null) {
                node.close();
            }
            Runtime.getRuntime().halt(0);
        } catch (IOException e) {
            log.warn("the node did not stop cleanly; all acknowledged writes are on disk", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Halts at once, since a node with a bug must not answer another request. All acknowledged writes are on disk. */
    private static void end(AtomicBoolean isBroken, Throwable cause) {
        if (isBroken.compareAndSet(false, true)) {
            log.error("the node exits: it cannot continue safely", cause);
            Runtime.getRuntime().halt(BROKEN);
        }
    }
}
