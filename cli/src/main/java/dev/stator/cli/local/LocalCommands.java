package dev.stator.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Sends commands to the supervisor of a local cluster. Each method returns a line for the user. */
public final class LocalCommands {
    /** A node that finds this file in its data directory accepts that its disk went back in time. */
    private static final String ACCEPT_ROLLBACK = "accept-rollback";

    private static final Duration REFILL_MAX = Duration.ofMinutes(1);
    private static final long POLL_MILLIS = 200;

    private LocalCommands() {}

    /** Returns the last manifest of the cluster; empty if it never started. */
    public static Optional<String> manifest(ClusterDirectory directory) throws Failure {
        return ManifestFile.read(directory).isPresent() ? recorded(directory) : Optional.empty();
    }

    /** Returns the same without a check. */
    public static Optional<String> recorded(ClusterDirectory directory) throws Failure {
        return Documents.read(directory.storeFile());
    }

    /** Returns whether a supervisor answers. */
    public static boolean isRunning(ClusterDirectory directory) throws Failure {
        return Control.ask(directory, new Control.Request("change", "", false)).isPresent();
    }

    /** Stops all nodes, also those that a killed supervisor has left behind. */
    public static String down(ClusterDirectory directory) throws Failure, InterruptedException {
        Optional<ProcessHandle> starting = LocalCluster.lockHolder(directory);
        if (starting.isEmpty()) {
            ClusterFile.read(directory);
        }
        Optional<ProcessHandle> supervisor = Control.supervisor(directory);
        Optional<String> told = Control.ask(directory, new Control.Request("down", "", false));
        if (told.isPresent()) {
            supervisor.ifPresent(process -> process.onExit().join());
            return told.get();
        }
        OrphanedNodes.end(starting.stream().toList()); // first, or it would start its nodes again
        List<ProcessHandle> leftovers = OrphanedNodes.of(directory);
        OrphanedNodes.end(leftovers);
        if (starting.isPresent()) {
            return "stopped";
        }
        return leftovers.isEmpty() ? "nothing runs" : "stopped " + leftovers.size() + " nodes without a supervisor";
    }

    public static String stop(ClusterDirectory directory, String node, boolean isKill) throws Failure {
        return asked(directory, new Control.Request("stop", node, isKill));
    }

    public static String start(ClusterDirectory directory, String node) throws Failure {
        return asked(directory, new Control.Request("start", node, false));
    }

    /**
     * Starts a stopped node with an empty disk, which the other nodes fill. The supervisor refuses that while another
     * node is being filled, so the command first waits a minute for that to end.
     *
     * @param isForced whether data that no other node has is given up
     */
    public static String startWiped(
            ClusterDirectory directory, String node, boolean isForced, Consumer<String> progress)
            throws Failure, InterruptedException {
        long deadline = System.nanoTime() + REFILL_MAX.toNanos();
        for (ClusterFile.Node other : ClusterFile.read(directory).nodes()) {
            if (!isForced && other.pid().isPresent() && directory.isRefilling(other.name())) {
                progress.accept("waiting until " + other.name() + " is filled");
                while (directory.isRefilling(other.name()) && System.nanoTime() - deadline < 0) {
                    Thread.sleep(POLL_MILLIS);
                }
            }
        }
        return asked(directory, new Control.Request("wipe", node, isForced));
    }

    /** Returns the error of a command that needs a node, where all nodes are stopped. */
    public static Failure noNodeRuns(ClusterDirectory directory, ClusterFile cluster) throws Failure {
        String remedy = isRunning(directory)
                ? "start a node with "
                        + directory.command("start " + cluster.nodes().get(0).name())
                : "start it with " + directory.command("up");
        return new Failure("no node of '" + cluster.name() + "' runs; " + remedy);
    }

    /**
     * Starts to bring the running cluster to a manifest. The change continues when this method returns.
     *
     * @return the plan
     */
    public static String apply(ClusterDirectory directory, String manifest) throws Failure {
        return asked(directory, new Control.Request("apply", "", false, manifest));
    }

    /** Returns the progress of the current change. */
    public static ChangeState change(ClusterDirectory directory) throws Failure {
        return ChangeState.parse(asked(directory, new Control.Request("change", "", false)));
    }

    /** Lets a stopped node that is quarantined serve its data at its next start. */
    public static void acceptRollback(ClusterDirectory directory, String name) throws Failure {
        ClusterFile cluster = ClusterFile.read(directory);
        ClusterFile.Node node = cluster.nodes().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Failure("'" + cluster.name() + "' has no node '" + name + "'"));
        if (node.pid().isPresent()) {
            throw new Failure("'" + name + "' is running; stop it first, and start it with --accept-rollback");
        }
        Path file = node.data().resolve(ACCEPT_ROLLBACK);
        try {
            if (!Files.exists(file)) {
                Files.createFile(file);
            }
        } catch (IOException e) {
            throw Failure.of("cannot write " + file, e);
        }
    }

    private static String asked(ClusterDirectory directory, Control.Request request) throws Failure {
        ClusterFile cluster = ClusterFile.read(directory);
        return Control.ask(directory, request)
                .orElseThrow(() -> new Failure(
                        "'" + cluster.name() + "' is not running; start it with " + directory.command("up")));
    }
}
