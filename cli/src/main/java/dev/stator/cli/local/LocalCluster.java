package dev.stator.cli.local;

import dev.stator.operator.admin.NodeAdmin;
import dev.stator.operator.admin.RingPublisher;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * A cluster of node processes, started and supervised by this process. A start takes these steps, and can be repeated
 * after a crash in any of them:
 *
 * <ol>
 *   <li>Take the directory's lock, so that no other process supervises the cluster.
 *   <li>Compare the manifest with the last one, and refuse changes of immutable fields.
 *   <li>Choose ports (the previous ones, where they are free), make certificates, copy the program, write
 *       configurations.
 *   <li>Start all processes at once.
 *   <li>When all nodes have reported their storeId, let {@link ClusterChange} publish the ring and keep it as the
 *       manifest asks.
 *   <li>Wait until all nodes are ready.
 * </ol>
 */
public final class LocalCluster {
    /** Stopping takes no longer than this. */
    public static final long STOP_MILLIS_MAX = Supervisor.GRACE.toMillis() + 2_000;

    private final ClusterDirectory directory;
    private final Consumer<String> progress;
    private final FileLock lock;
    private final NodeProcesses nodes;
    private final ClusterChange change;

    private LocalCluster(
            ClusterDirectory directory,
            Consumer<String> progress,
            FileLock lock,
            NodeProcesses nodes,
            ClusterChange change) {
        this.directory = directory;
        this.progress = progress;
        this.lock = lock;
        this.nodes = nodes;
        this.change = change;
    }

    /** Starts a cluster and waits until it serves. A start that fails stops its nodes again. */
    public static LocalCluster up(
            ClusterDirectory directory, KeyValueStore store, StartOptions options, Consumer<String> progress)
            throws Failure, InterruptedException {
        FileLock lock = lock(directory);
        LocalCluster cluster = null;
        try {
            cluster = prepare(directory, store, options, progress, lock);
            cluster.serve();
            return cluster;
        } catch (Failure | RuntimeException | InterruptedException e) {
            if (cluster != null) {
                cluster.stop();
            } else {
                release(lock, progress);
            }
            throw e;
        }
    }

    private static FileLock lock(ClusterDirectory directory) throws Failure {
        try {
            Files.createDirectories(directory.root());
            FileChannel channel =
                    FileChannel.open(directory.supervisorLock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = channel.tryLock();
            if (lock != null) {
                channel.truncate(0).write(StandardCharsets.UTF_8.encode(lockText(ProcessHandle.current())));
                return lock;
            }
            channel.close();
        } catch (OverlappingFileLockException e) {
            throw new Failure("the cluster in " + directory.root() + " runs already, in this process", e);
        } catch (IOException e) {
            throw Failure.of("cannot use " + directory.root(), e);
        }
        throw new Failure("the cluster in " + directory.root()
                + " runs already; " + directory.command("status") + " shows it, " + directory.command("down")
                + " stops it");
    }

    /** Returns the other process that has locked the directory. It takes no commands before the cluster serves. */
    static Optional<ProcessHandle> lockHolder(ClusterDirectory directory) throws Failure {
        if (Relocation.isUnstartedCopy(directory)) {
            return Optional.empty();
        }
        String text = Documents.read(directory.supervisorLock()).orElse("");
        return ProcessHandle.allProcesses()
                .filter(process -> text.startsWith(process.pid() + " ") && text.equals(lockText(process)))
                .filter(process -> !process.equals(ProcessHandle.current()))
                .filter(process -> process.info().command().isPresent()) // a zombie has none
                .findFirst();
    }

    /** With the time of the start, since systems reuse pids. */
    private static String lockText(ProcessHandle process) {
        return process.pid() + " " + process.info().startInstant().orElseGet(Instant::now);
    }

    private static LocalCluster prepare(
            ClusterDirectory directory,
            KeyValueStore store,
            StartOptions options,
            Consumer<String> progress,
            FileLock lock)
            throws Failure, InterruptedException {
        Optional<KeyValueStore> before = ManifestFile.read(directory);
        if (before.isPresent()) {
            ManifestFile.requirePossible(before.get(), store);
        }
        List<ProcessHandle> leftovers = OrphanedNodes.of(directory);
        if (!leftovers.isEmpty()) {
            progress.accept("stopping " + leftovers.size() + " nodes that a killed supervisor left behind");
            OrphanedNodes.end(leftovers);
        }
        Relocation.prepare(directory);
        RingFile ring = new RingFile(directory);
        Set<String> leaving = leaving(ring.read(), store);
        Identity identity = identity(directory, store, leaving, progress);
        ProgramCopy program = ProgramCopy.of(options.classPath(), directory.lib());
        program.deleteOthers(directory.lib());
        NodeProcesses nodes = new NodeProcesses(directory, store, leaving, options, progress, identity, program);
        nodes.configure(store);
        ManifestFile.write(directory, store);
        LocalTls tls = new LocalTls(directory, store.getMetadata().getName(), identity.clusterId(), Instant.now());
        RingDriver driver = new RingDriver(ring, new RingPublisher(tls.operator(), tls.internodeAuthority()));
        return new LocalCluster(
                directory, progress, lock, nodes, new ClusterChange(directory, nodes, ring, driver, progress));
    }

    /** Returns the nodes that the manifest no longer has, and that may still own data. */
    private static Set<String> leaving(Optional<RingState> ring, KeyValueStore store) {
        Set<String> leaving = new TreeSet<>();
        ring.ifPresent(known -> known.members().values().stream()
                .filter(member ->
                        member.state() != Member.State.LEFT && !known.removed().contains(member.id()))
                .forEach(member -> leaving.add(member.name())));
        NodeProcesses.names(store).forEach(leaving::remove);
        return leaving;
    }

    private static Identity identity(
            ClusterDirectory directory, KeyValueStore store, Set<String> leaving, Consumer<String> progress)
            throws Failure {
        Optional<Identity> before = Identity.read(directory);
        String clusterId = before.map(Identity::clusterId)
                .orElseGet(() -> UUID.randomUUID().toString());
        Map<String, NodePorts> ports = new LinkedHashMap<>();
        List<String> all = new ArrayList<>(NodeProcesses.names(store));
        all.addAll(leaving);
        before.ifPresent(known -> known.ports().forEach((node, own) -> {
            if (!all.contains(node) || FreePorts.areFree(own)) {
                ports.put(node, own);
            } else {
                progress.accept("a port of " + node + " is taken by another program: the node gets new ones");
            }
        }));
        return new Identity(clusterId, ports);
    }

    private void serve() throws Failure, InterruptedException {
        progress.accept(
                "starting " + CountText.of(nodes.names().size(), "node") + ": " + String.join(", ", nodes.names()));
        nodes.startAll();
        nodes.awaitEach(
                "answer",
                node -> NodeAdmin.status(nodes.identity().portsOf(node).adminUrl())
                        .isPresent());
        change.start();
        nodes.awaitEach("become ready", this::isReadyOrQuarantined);
    }

    /** A quarantined node waits for a person's decision, which needs the other nodes and the supervisor. */
    private boolean isReadyOrQuarantined(String node) {
        String admin = nodes.identity().portsOf(node).adminUrl();
        if (NodeAdmin.isReady(admin)) {
            return true;
        }
        Optional<String> quarantine = NodeAdmin.quarantine(admin);
        quarantine.ifPresent(
                why -> progress.accept(node + " is quarantined (in doubt) and serves no requests: " + why));
        return quarantine.isPresent();
    }

    /** Reads {@code cluster.json}. */
    public ClusterFile file() throws Failure {
        return ClusterFile.read(directory);
    }

    /**
     * Serves commands until {@code stator down}; blocks. All nodes are stopped when it returns.
     *
     * @param ready run once commands are served
     */
    public void supervise(Runnable ready) throws Failure, InterruptedException {
        CountDownLatch down = new CountDownLatch(1);
        Control control = Control.open(directory, request -> answer(request, down));
        ready.run();
        try {
            down.await();
        } finally {
            control.close();
        }
    }

    private String answer(Control.Request request, CountDownLatch down) throws Failure, InterruptedException {
        String node = request.node();
        return switch (request.verb()) {
            case "stop" ->
                nodes.supervisor().stop(node, request.isForced())
                        ? node + (request.isForced() ? " is killed" : " is stopped")
                        : node + " is stopped already";
            case "start" -> {
                boolean wasStopped = nodes.supervisor().start(node);
                nodes.awaitReady(node);
                yield wasStopped ? node + " serves" : node + " runs already";
            }
            case "wipe" -> {
                change.wipe(node, request.isForced());
                nodes.awaitReady(node);
                yield node + " serves with an empty disk; its data is copied from the other nodes";
            }
            case "apply" -> change.adopt(ManifestFile.parse(request.manifest()));
            case "change" -> change.state().toJson();
            case "down" -> {
                stop();
                down.countDown();
                yield "stopped";
            }
            default -> throw new Failure("this supervisor does not know how to " + request.verb());
        };
    }

    /** Stops all nodes and releases the directory's lock. May be called again. */
    public void stop() throws InterruptedException {
        change.stop();
        nodes.supervisor().stopAll();
        release(lock, progress);
    }

    private static void release(FileLock lock, Consumer<String> progress) {
        try {
            lock.channel().close();
        } catch (IOException e) {
            progress.accept("the lock file cannot be closed: " + e.getMessage());
        }
    }
}
