package dev.stator.cli.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Supervises the node processes of a cluster: a process that ends by itself is started again, a stopped one stays down.
 * Every change is reported with the pids of all living processes.
 *
 * <pre>
 *            start                process ends by itself: pause, then
 *   STOPPED -------> RUNNING -------------------------------------> RUNNING
 *      ^               |  stop
 *      +---------------+
 * </pre>
 *
 * Any thread may call the methods. None holds the lock while it waits for a process.
 */
final class Supervisor {
    /** A node that has not stopped after this time is killed. Nodes end their pending requests in less. */
    static final Duration GRACE = Duration.ofSeconds(15);

    private static final Duration RESTART_PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration RESTART_PAUSE_MAX = Duration.ofMillis(1_500);
    private static final Duration EARLY_DEATH = Duration.ofSeconds(10);

    private final ScheduledExecutorService timers =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("supervisor"));
    private final NodeLauncher launcher;
    private final Consumer<Map<String, OptionalLong>> pids;
    private final Consumer<String> progress;
    private final Map<String, NodeState> nodes = new LinkedHashMap<>();
    private boolean isStopping;

    /** The state of one node. */
    private static final class NodeState {
        private boolean isWanted;
        private int deaths;
        private int earlyDeaths;
        private long startedNanos;
        private @Nullable ProcessHandle process;
        private CompletableFuture<?> ended = CompletableFuture.completedFuture(null); // of the latest process
    }

    /**
     * @param pids called after each change; empty for nodes without a process
     * @param progress called with a line when a process ends by itself
     */
    Supervisor(
            List<String> names,
            NodeLauncher launcher,
            Consumer<Map<String, OptionalLong>> pids,
            Consumer<String> progress) {
        this.launcher = launcher;
        this.pids = pids;
        this.progress = progress;
        names.forEach(name -> nodes.put(name, new NodeState()));
    }

    /** Adds a stopped node, unless it is known. */
    synchronized void add(String name) {
        nodes.putIfAbsent(name, new NodeState());
    }

    /** Removes a stopped node. */
    synchronized void remove(String name) throws Failure {
        if (isRunning(name)) {
            throw new Failure(name + " is running, so it cannot be removed");
        }
        nodes.remove(name);
        report();
    }

    /** Starts a stopped node; false if it runs already. */
    synchronized boolean start(String name) throws Failure {
        NodeState node = state(name);
        if (isStopping) {
            throw new Failure("the cluster is stopping, so " + name + " cannot start");
        }
        node.deaths = 0;
        if (node.isWanted) {
            return false;
        }
        node.earlyDeaths = 0;
        if (node.process == null) { // else the old process is stopping, and the new one starts when it has ended
            launch(name, node);
            report();
        }
        node.isWanted = true;
        return true;
    }

    /** Starts a stopped node after a step during which nothing else can start it; false if it runs already. */
    synchronized boolean startAfter(String name, Step step) throws Failure {
        if (isRunning(name)) {
            return false;
        }
        step.run();
        return start(name);
    }

    /** Stops a node, and returns when the end of its process is reported; false if it was stopped already. */
    boolean stop(String name, boolean isKill) throws Failure {
        CompletableFuture<?> ended;
        synchronized (this) {
            if (!isRunning(name)) {
                return false;
            }
            ended = end(state(name), isKill);
        }
        ended.join();
        return true;
    }

    /** Returns whether the node has a process or is about to get one. */
    synchronized boolean isRunning(String name) throws Failure {
        return state(name).isWanted || state(name).process != null;
    }

    /** Returns how often the node's process ended by itself since {@link #start}. */
    synchronized int deaths(String name) throws Failure {
        return state(name).deaths;
    }

    /** Stops all nodes for good, and returns when all processes have ended. */
    void stopAll() {
        List<CompletableFuture<?>> ended = new ArrayList<>();
        synchronized (this) {
            isStopping = true;
            nodes.values().forEach(node -> ended.add(end(node, false)));
        }
        ended.forEach(CompletableFuture::join);
    }

    private CompletableFuture<?> end(NodeState node, boolean isKill) {
        node.isWanted = false;
        if (node.process != null && isKill) {
            node.process.destroyForcibly();
        } else if (node.process != null) {
            node.process.destroy();
            timers.schedule(node.process::destroyForcibly, GRACE.toMillis(), TimeUnit.MILLISECONDS);
        }
        return node.ended;
    }

    private void launch(String name, NodeState node) throws Failure {
        ProcessHandle process = launcher.start(name);
        node.process = process;
        node.startedNanos = System.nanoTime();
        node.ended = process.onExit().thenRunAsync(() -> died(name, node, process), timers);
    }

    private synchronized void died(String name, NodeState node, ProcessHandle process) {
        node.process = null;
        report();
        if (!node.isWanted || isStopping) {
            return;
        }
        node.deaths++;
        launcher.exited(name, node.deaths);
        Duration lived = Duration.ofNanos(System.nanoTime() - node.startedNanos);
        node.earlyDeaths = earlyDeaths(node.earlyDeaths, lived);
        restartAfter(restartPause(node.earlyDeaths), name, node);
        progress.accept(name + " (pid " + process.pid() + ") exited unexpectedly; restarting it");
    }

    private void restartAfter(Duration pause, String name, NodeState node) {
        timers.schedule(() -> restart(name, node), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void restart(String name, NodeState node) {
        if (!node.isWanted || isStopping || node.process != null) {
            return;
        }
        try {
            launch(name, node);
        } catch (Failure e) {
            progress.accept(name + " cannot be started: " + e.getMessage());
            node.earlyDeaths++;
            restartAfter(restartPause(node.earlyDeaths), name, node);
            return;
        }
        report();
    }

    private void report() {
        Map<String, OptionalLong> living = new LinkedHashMap<>();
        nodes.forEach((name, node) ->
                living.put(name, node.process == null ? OptionalLong.empty() : OptionalLong.of(node.process.pid())));
        pids.accept(living);
    }

    private NodeState state(String name) throws Failure {
        NodeState node = nodes.get(name);
        if (node == null) {
            throw new Failure("there is no node '" + name + "'; there are " + String.join(", ", nodes.keySet()));
        }
        return node;
    }

    interface Step {
        void run() throws Failure;
    }

    /** Starts the process of a node. The directory and configuration of the node are ready. */
    interface NodeLauncher {
        ProcessHandle start(String node) throws Failure;

        /** The process has ended by itself, for this many times since the node was started. */
        default void exited(String node, int times) {}
    }

    /** Counts the early ends in a row. Each doubles the pause, so that a node that cannot start uses little CPU. */
    static int earlyDeaths(int before, Duration lived) {
        return lived.compareTo(EARLY_DEATH) < 0 ? before + 1 : 0;
    }

    static Duration restartPause(int earlyDeaths) {
        Duration pause = RESTART_PAUSE_MIN.multipliedBy(1L << Math.clamp(earlyDeaths - 1, 0, 10));
        return pause.compareTo(RESTART_PAUSE_MAX) < 0 ? pause : RESTART_PAUSE_MAX;
    }
}
