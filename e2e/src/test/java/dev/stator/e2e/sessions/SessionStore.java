package dev.stator.e2e.sessions;

import dev.stator.e2e.Cluster;
import dev.stator.e2e.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** A store of three processes with strict quorums, as docs/develop/SESSIONS.md recommends. It stops with the test. */
record SessionStore(Cluster cluster) implements AutoCloseable {
    private static final int CALM_MILLIS = 2_000;
    private static final String MANIFEST = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              replication: {factor: 3, readQuorum: 2, writeQuorum: 2, quorum: Strict}
              partitions: 64
              nodePools: [{name: std, replicas: 3}]
            """;
    private static final String LAST_WRITE_WINS = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              conflictResolution: LastWriteWins
              replication: {factor: 1, readQuorum: 1, writeQuorum: 1}
              partitions: 64
              nodePools: [{name: std, replicas: 1}]
            """;

    static SessionStore up(Path directory) {
        return up(directory, MANIFEST);
    }

    /** Starts the nodes with the JVM options of users, which compile slower and then run faster. */
    static SessionStore forMeasuring(Path directory) {
        Shell shell = Shell.in(directory, Path.of(".."));
        shell.set("STATOR_NODE_JAVA_OPTS", "");
        return new SessionStore(Cluster.up(shell, directory, MANIFEST));
    }

    /** Starts a store of one node that cannot keep sessions. */
    static SessionStore withLastWriteWins(Path directory) {
        return up(directory, LAST_WRITE_WINS);
    }

    private static SessionStore up(Path directory, String manifest) {
        return new SessionStore(Cluster.up(Shell.in(directory, Path.of("..")), directory, manifest));
    }

    /** Returns the addresses of the nodes, separated by commas. */
    String endpoints() {
        return cluster.nodes().stream().map(Cluster.Node::url).collect(Collectors.joining(","));
    }

    Path ca() {
        return cluster.ca();
    }

    List<Long> pids() {
        return cluster.nodes().stream().map(Cluster.Node::pid).toList();
    }

    /** Runs at least so many races, while one node after the other gets SIGKILL and returns. At least one does. */
    Race.Result raceWhileNodesAreKilled(Instances instances, int races)
            throws InterruptedException, ExecutionException {
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicInteger kills = new AtomicInteger();
        FutureTask<Integer> killer = new FutureTask<>(() -> {
            Thread.sleep(CALM_MILLIS);
            while (!isOver.get()) {
                cluster.killAndAwaitReturn(kills.get() % cluster.nodes().size());
                kills.incrementAndGet();
                Thread.sleep(CALM_MILLIS);
            }
            return kills.get();
        });
        new Thread(killer, "killer").start();
        try {
            return Race.run(instances, races, () -> kills.get() > 0 || killer.isDone());
        } finally {
            isOver.set(true);
            System.out.println("Nodes were killed " + killer.get() + " times.");
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
