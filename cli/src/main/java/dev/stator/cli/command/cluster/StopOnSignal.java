package dev.stator.cli.command.cluster;

import dev.stator.cli.command.CurrentProcess;
import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.Failure;
import dev.stator.cli.local.LocalCluster;
import dev.stator.operator.api.KeyValueStore;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Stops all nodes when this process ends, by Ctrl-C, SIGTERM or otherwise. A signal is the usual way to stop a cluster
 * that serves, so the process then ends with 0 instead of Java's 130 or 143.
 */
final class StopOnSignal {
    private final Thread starter;
    private final AtomicReference<LocalCluster> running = new AtomicReference<>();
    private final CountDownLatch startEnded = new CountDownLatch(1);
    private volatile boolean isSupervising;

    private StopOnSignal(Thread starter) {
        this.starter = starter;
    }

    /** To be called by the thread that will start the cluster, before it does. */
    static StopOnSignal install() {
        StopOnSignal signal = new StopOnSignal(Thread.currentThread());
        Runtime.getRuntime().addShutdownHook(new Thread(signal::stop, "stop"));
        return signal;
    }

    LocalCluster start(ClusterDirectory directory, KeyValueStore store, Consumer<String> progress)
            throws Failure, InterruptedException {
        try {
            LocalCluster cluster = LocalCluster.up(directory, store, CurrentProcess.startOptions(), progress);
            running.set(cluster);
            return cluster;
        } finally {
            startEnded.countDown(); // the thread does not end: its System.exit waits for the hook
        }
    }

    /** Blocks until the cluster is told to stop; see {@link LocalCluster#supervise}. */
    void supervise(LocalCluster cluster, Runnable ready) throws Failure, InterruptedException {
        isSupervising = true;
        try {
            cluster.supervise(ready);
        } finally {
            isSupervising = false;
        }
    }

    private void stop() {
        boolean isTold = isSupervising;
        try {
            LocalCluster cluster = running.get();
            if (cluster == null) {
                starter.interrupt(); // an interrupted start stops its nodes
                startEnded.await(LocalCluster.STOP_MILLIS_MAX, TimeUnit.MILLISECONDS);
                cluster = running.get(); // the start may have ended just before the interrupt
            }
            if (cluster != null) {
                cluster.stop();
            }
            if (isTold) {
                Runtime.getRuntime().halt(0);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
