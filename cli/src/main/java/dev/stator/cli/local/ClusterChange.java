package dev.stator.cli.local;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.ring.RingState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings a running local cluster to its manifest and keeps it there, on a thread of its own:
 *
 * <ol>
 *   <li>Nodes with a changed configuration restart one at a time; new nodes start.
 *   <li>{@link RingDriver} takes steps until the ring is what the manifest asks for.
 *   <li>Nodes that have left are stopped.
 * </ol>
 *
 * At rest the pause between two steps grows from two seconds to a minute, while all nodes answer. A new process ends
 * the pause, so that a node that returns with an empty disk is filled again.
 */
final class ClusterChange {
    private static final long STEP_MILLIS = 200;
    private static final long REST_MILLIS_MIN = 2_000;
    private static final long REST_MILLIS_MAX = 60_000;

    private final ClusterDirectory directory;
    private final NodeProcesses nodes;
    private final RingFile ring;
    private final RingDriver driver;
    private final Consumer<String> progress;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(Daemons.named("ring"));
    private volatile ChangeState state = new ChangeState(ChangeState.Phase.CHANGING, "the nodes are starting", 0, 0, 0);
    private volatile @Nullable KeyValueStore applied;
    private long restsUntilNanos = System.nanoTime();
    private long restMillis = REST_MILLIS_MIN;
    private long launches; // when the last step began
    private long changes; // counts the calls of begin
    private String problem = "";
    private volatile @Nullable Future<?> steps;

    ClusterChange(
            ClusterDirectory directory,
            NodeProcesses nodes,
            RingFile ring,
            RingDriver driver,
            Consumer<String> progress) {
        this.directory = directory;
        this.nodes = nodes;
        this.ring = ring;
        this.driver = driver;
        this.progress = progress;
    }

    /** Starts the steps. */
    void start() {
        steps = thread.scheduleWithFixedDelay(this::step, 0, STEP_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the progress. Any thread may call. */
    ChangeState state() throws Failure, InterruptedException {
        Future<?> running = steps;
        if (running != null && running.isDone() && !running.isCancelled()) {
            try {
                running.get();
            } catch (ExecutionException e) { // a bug has ended the steps
                throw new Failure(
                        "the supervisor cannot change the ring any more: " + e.getCause()
                                + "; restart the cluster with " + directory.command("down") + " and "
                                + directory.command("up"),
                        e);
            }
        }
        return state;
    }

    /**
     * Records a manifest, starts the change and returns the plan. Any thread may call.
     *
     * @throws Failure if the manifest changes an immutable field; then nothing changes
     */
    synchronized String adopt(KeyValueStore next) throws Failure {
        ManifestFile.requirePossible(nodes.store(), next);
        Optional<RingState> present = ring.read();
        if (present.isEmpty()) {
            throw new Failure("the cluster has no ring yet: try again when 'stator up' says that it serves");
        }
        String plan = ChangePreview.of(present.get(), next).text(nodes.replicaBytes());
        List<String> restarting = nodes.outdatedBy(next);
        if (!restarting.isEmpty()) {
            plan += "; " + String.join(", ", restarting)
                    + (restarting.size() == 1 ? " restarts" : " restart, one at a time");
        }
        ManifestFile.write(directory, next);
        applied = next;
        begin("the change begins");
        return plan;
    }

    private void step() {
        long step;
        synchronized (this) {
            if (launches != nodes.launches()) {
                launches = nodes.launches();
                endRest();
            }
            if (System.nanoTime() - restsUntilNanos < 0) {
                return;
            }
            step = changes;
        }
        try {
            ChangeState now = next();
            finish(step, now);
        } catch (Failure e) {
            report(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Does what the class comment lists, as far as it is possible now. */
    private ChangeState next() throws Failure, InterruptedException {
        KeyValueStore manifest = applied;
        if (manifest != null && manifest != nodes.store()) {
            nodes.configure(manifest);
        }
        List<String> outdated = nodes.outdated();
        Restart restart = Restart.next(outdated, outdated.isEmpty() ? List.of() : nodes.notServing());
        if (restart.isPossible()) {
            announce(restart.node() + " restarts with its new configuration");
            if (nodes.supervisor().stop(restart.node(), false)) { // else a user has just stopped it
                nodes.supervisor().start(restart.node());
                nodes.awaitReady(restart.node());
            }
            return new ChangeState(ChangeState.Phase.CHANGING, restart.node() + " has restarted", 0, 0, 0);
        }
        for (String node : nodes.neverStarted()) {
            progress.accept("starting " + node);
            nodes.supervisor().start(node);
        }
        ChangeState ring = driver.step(nodes.store(), nodes.identity(), nodes.names());
        return restart.isWaiting() && ring.phase() == ChangeState.Phase.DONE
                ? new ChangeState(
                        ChangeState.Phase.BLOCKED,
                        restart.message() + "; if it is stopped, start it with "
                                + directory.command("start " + restart.waitsFor()),
                        ring.replicas(),
                        0,
                        0)
                : ring;
    }

    /** @param step the value of {@link #changes} when the step began: a later change makes its result worthless */
    private synchronized void finish(long step, ChangeState now) throws Failure {
        if (step != changes) {
            return;
        }
        ChangeState before = state;
        if (now.phase() == ChangeState.Phase.DONE) {
            retire();
            deleteWiped();
            restsUntilNanos = System.nanoTime() + restMillis * 1_000_000;
            boolean isAnySilent = !driver.answering().containsAll(nodes.names());
            restMillis = isAnySilent ? REST_MILLIS_MIN : Math.min(REST_MILLIS_MAX, 2 * restMillis);
        }
        boolean isNews = now.phase() != ChangeState.Phase.DONE || before.left() > 0;
        if (isNews && !now.message().equals(before.message())) {
            progress.accept(now.message());
        }
        state = now;
        problem = "";
    }

    private synchronized void announce(String message) {
        state = new ChangeState(ChangeState.Phase.CHANGING, message, 0, 0, 0);
        progress.accept(message);
    }

    private synchronized void report(String message) {
        state = new ChangeState(ChangeState.Phase.BLOCKED, message, 0, 0, 0);
        if (!message.equals(problem)) {
            progress.accept(message);
            problem = message;
        }
    }

    /** Stops nodes that have left the ring and the manifest. */
    private void retire() throws Failure {
        List<String> wanted = NodeProcesses.names(nodes.store());
        for (String node : List.copyOf(nodes.names())) {
            if (!wanted.contains(node)) {
                nodes.remove(node);
                progress.accept(node + " has left; its old data stays in " + directory.nodeData(node));
            }
        }
    }

    /**
     * Starts a stopped node with an empty disk. Its old data is moved aside, and deleted once the ring is at rest
     * again. This never waits, so a command that is interrupted leaves no wipe behind that happens later.
     *
     * @param isForced whether data that no other node has is given up
     */
    synchronized void wipe(String node, boolean isForced) throws Failure {
        boolean wasStopped = nodes.supervisor().startAfter(node, () -> {
            if (isForced) {
                driver.givenUp().add(node);
            } else {
                requireOtherReplicas(node);
            }
            moveAside(node);
        });
        if (!wasStopped) {
            throw new Failure(node + " is running; stop it first, and start it with --wipe");
        }
        begin(node + " is replaced");
    }

    /** Two empty disks at once could be all disks that had a write. */
    private void requireOtherReplicas(String node) throws Failure {
        if (ring.read().filter(known -> known.factor() == 1).isPresent()) {
            throw new Failure(node + " has the only replica of its data, since the replication factor is 1. To give"
                    + " that data up, run " + directory.command("start " + node + " --wipe --force"));
        }
        Optional<String> filling =
                nodes.names().stream().filter(directory::isRefilling).findFirst();
        if (filling.isPresent()) {
            throw new Failure(filling.get() + " was wiped and is still being filled, so a second wipe could lose data: "
                    + directory.command("start " + node) + " without --wipe, and wipe it when "
                    + directory.command("status") + " says that all replicas are in sync. If they cannot get there,"
                    + " add --force to give the data up");
        }
    }

    private void moveAside(String node) throws Failure {
        Path data = directory.nodeData(node);
        try {
            if (Files.isDirectory(data)) {
                Documents.delete(directory.wipedData(node));
                Files.move(data, directory.wipedData(node));
            }
        } catch (IOException e) {
            throw Failure.of("cannot move aside " + data, e);
        }
    }

    /** Resets the progress, so that no command takes the end of the last change for the end of this one. */
    private synchronized void begin(String message) {
        changes++;
        state = new ChangeState(ChangeState.Phase.CHANGING, message, 0, 0, 0);
        endRest();
    }

    private synchronized void endRest() {
        restMillis = REST_MILLIS_MIN;
        restsUntilNanos = System.nanoTime();
    }

    private void deleteWiped() throws Failure {
        for (String node : driver.answering()) { // a silent node has not joined with its new disk yet
            Documents.delete(directory.wipedData(node));
        }
    }

    /** Stops the steps. May be called again. */
    void stop() throws InterruptedException {
        thread.shutdownNow();
        if (!thread.awaitTermination(Supervisor.GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
            progress.accept("a step of the ring change has not finished yet");
        }
    }
}
