package dev.stator.cli.local;

import dev.stator.operator.admin.NodeAdmin;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodeSlot;
import dev.stator.operator.api.Rebalance;
import dev.stator.ring.change.RebalanceSettings;
import dev.stator.ring.status.StatusDocument;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps the node processes of a local cluster with their ports, certificates and configurations. Any thread may call.
 * Only one thread at a time may call {@link #configure} and {@link #remove}.
 */
final class NodeProcesses {
    private static final long START_MILLIS_MAX = 60_000;

    /** How much longer a start may take for each node, since all share the processors. */
    private static final long START_MILLIS_MAX_EACH = 5_000;

    private static final long PROGRESS_MILLIS = 5_000;
    /** A node ends once by itself when it learns after its start that its disk went back in time (PROTOCOL rule 20). */
    private static final int DEATHS_MAX = 1;

    private static final long POLL_MILLIS = 50;
    private static final long POLL_MILLIS_EACH = 15; // questions take processors from nodes that start
    private static final int LOG_TAIL_BYTES_MAX = 16 << 10;

    private final ClusterDirectory directory;
    private final StartOptions options;
    private final Consumer<String> progress;
    private final ProgramCopy program;
    private final int shards;
    private final Supervisor supervisor;
    private volatile KeyValueStore store;
    private volatile Identity identity;
    private volatile Set<String> names;
    private final Map<String, String> startedWith = new ConcurrentHashMap<>(); // configuration by node
    private final AtomicLong launches = new AtomicLong();

    /**
     * @param identity the ports of the last run; {@link #configure} adds those of new nodes
     * @param leaving nodes that the manifest no longer has, and that may still own data
     */
    NodeProcesses(
            ClusterDirectory directory,
            KeyValueStore store,
            Set<String> leaving,
            StartOptions options,
            Consumer<String> progress,
            Identity identity,
            ProgramCopy program) {
        this.directory = directory;
        this.store = store;
        this.options = options;
        this.progress = progress;
        this.identity = identity;
        this.program = program;
        this.names = new LinkedHashSet<>(names(store));
        this.names.addAll(leaving);
        this.shards = Math.max(1, options.cores() / names.size());
        this.supervisor = new Supervisor(List.copyOf(names), new Launcher(), this::record, progress);
    }

    static List<String> names(KeyValueStore store) {
        return store.nodes().stream().map(NodeSlot::name).toList();
    }

    /** Returns all nodes of the manifest, and those that are leaving. */
    Set<String> names() {
        return names;
    }

    KeyValueStore store() {
        return store;
    }

    Identity identity() {
        return identity;
    }

    /**
     * Gives every node of the manifest its ports, certificates and configuration. A running node reads a changed
     * configuration at its next start, and its {@link RebalanceSettings} within seconds.
     */
    void configure(KeyValueStore next) throws Failure {
        Set<String> all = new LinkedHashSet<>(names(next));
        all.addAll(names);
        identity = identity.withPortsFor(all, new FreePorts(new SplittableRandom(), FreePorts::isFree));
        identity.write(directory);
        LocalTls tls = new LocalTls(directory, next.getMetadata().getName(), identity.clusterId(), Instant.now());
        tls.prepare(List.copyOf(all));
        LocalLinks.announce(directory, identity, names(next));
        Rebalance rebalance = next.getSpec().rebalance();
        Documents.write(
                directory.tls().resolve(RebalanceSettings.FILE_NAME),
                new RebalanceSettings(rebalance.maxConcurrentTransfers(), rebalance.targetP99Millis()).text());
        Map<String, Long> nodeKeys = options.nodeKeys();
        for (String node : all) {
            String config = NodeProperties.of(next, identity, node, directory, tls, shards, nodeKeys);
            Path file = directory.nodeConfig(node);
            if (Documents.read(file).filter(config::equals).isEmpty()) {
                Documents.write(file, config);
            }
        }
        store = next;
        all.forEach(supervisor::add);
        names = all;
    }

    /** Returns the running nodes that were started with another configuration than they have now. */
    List<String> outdated() throws Failure {
        List<String> outdated = new ArrayList<>();
        for (String node : names) {
            String config = startedWith.get(node);
            if (config != null
                    && supervisor.isRunning(node)
                    && Documents.read(directory.nodeConfig(node))
                            .filter(config::equals)
                            .isEmpty()) {
                outdated.add(node);
            }
        }
        return outdated;
    }

    /** Returns the running nodes that need a restart when this manifest is applied. */
    List<String> outdatedBy(KeyValueStore next) throws Failure {
        LocalTls tls = new LocalTls(directory, next.getMetadata().getName(), identity.clusterId(), Instant.now());
        Map<String, Long> nodeKeys = options.nodeKeys();
        List<String> outdated = new ArrayList<>();
        for (String node : names(next)) {
            String config = startedWith.get(node);
            if (config != null
                    && supervisor.isRunning(node)
                    && !config.equals(NodeProperties.of(next, identity, node, directory, tls, shards, nodeKeys))) {
                outdated.add(node);
            }
        }
        return outdated;
    }

    /** Returns the nodes that this supervisor has never started: they are new in the manifest. */
    List<String> neverStarted() {
        return names(store).stream()
                .filter(node -> !startedWith.containsKey(node))
                .toList();
    }

    /** Returns the nodes of the manifest that were started and serve no requests now. */
    List<String> notServing() {
        return names(store).stream()
                .filter(startedWith::containsKey)
                .filter(node -> !NodeAdmin.isReady(identity.portsOf(node).adminUrl()))
                .toList();
    }

    /** Returns how many processes were started so far. */
    long launches() {
        return launches.get();
    }

    /** Asks the nodes about how many bytes one replica takes. Nodes without data do not count. */
    long replicaBytes() {
        return (long) names.stream()
                .flatMap(node -> NodeAdmin.status(identity.portsOf(node).adminUrl()).stream())
                .mapToLong(
                        status -> StatusDocument.optional(status.partitionBytes).orElse(0))
                .filter(bytes -> bytes > 0)
                .average()
                .orElse(0);
    }

    /** Starts all nodes at once. */
    void startAll() throws Failure {
        for (String node : names) {
            supervisor.start(node);
        }
    }

    Supervisor supervisor() {
        return supervisor;
    }

    /** Stops a node that has left, and forgets it. Its data stays where it is. */
    void remove(String node) throws Failure {
        supervisor.stop(node, false);
        supervisor.remove(node);
        startedWith.remove(node);
        Set<String> rest = new LinkedHashSet<>(names);
        rest.remove(node);
        names = rest;
    }

    /** Waits until the condition is true for all nodes. Fails when a node ends by itself or takes too long. */
    void awaitEach(String what, Predicate<String> condition) throws Failure, InterruptedException {
        long millisMax = START_MILLIS_MAX + START_MILLIS_MAX_EACH * names.size();
        long deadline = System.nanoTime() + millisMax * 1_000_000;
        long told = System.nanoTime();
        Set<String> waiting = new LinkedHashSet<>(names);
        while (!waiting.isEmpty()) {
            waiting.removeIf(condition);
            if (!waiting.isEmpty() && System.nanoTime() - told > PROGRESS_MILLIS * 1_000_000) {
                told = System.nanoTime();
                progress.accept(waiting.size() + " of " + names.size() + " nodes have yet to " + what);
            }
            for (String node : waiting) {
                if (supervisor.deaths(node) > DEATHS_MAX) {
                    throw new Failure(node + " exited before it was ready" + lastLogLine(node));
                }
                if (System.nanoTime() > deadline) {
                    throw new Failure(
                            node + " did not " + what + " within " + millisMax / 1_000 + " s" + lastLogLine(node));
                }
            }
            if (!waiting.isEmpty()) {
                Thread.sleep(Math.max(POLL_MILLIS, POLL_MILLIS_EACH * waiting.size()));
            }
        }
    }

    void awaitReady(String node) throws Failure, InterruptedException {
        long deadline = System.nanoTime() + START_MILLIS_MAX * 1_000_000;
        String admin = identity.portsOf(node).adminUrl();
        while (!NodeAdmin.isReady(admin)) {
            if (!supervisor.isRunning(node)) {
                throw new Failure(node + " was stopped before it served");
            }
            Optional<String> quarantine = NodeAdmin.quarantine(admin);
            if (quarantine.isPresent()) {
                throw new Failure(node + " is running, but is quarantined (in doubt) and serves no requests: "
                        + quarantine.get() + ". docs/OPERATIONS.md says what to do");
            }
            if (supervisor.deaths(node) > DEATHS_MAX) {
                throw new Failure(node + " exited before it was ready" + lastLogLine(node));
            }
            if (System.nanoTime() > deadline) {
                throw new Failure(node + " is running, but is not ready after " + START_MILLIS_MAX / 1_000
                        + " s. It may only need longer: " + directory.command("status") + " shows it"
                        + lastLogLine(node));
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private String lastLogLine(String node) {
        Path log = directory.nodeLog(node);
        return "; its log " + log + " ends with: " + lastLine(log);
    }

    private final class Launcher implements Supervisor.NodeLauncher {
        @Override
        public ProcessHandle start(String node) throws Failure {
            return launch(node);
        }

        @Override
        public void exited(String node, int times) {
            try {
                LastExit.write(directory, node, times, lastLine(directory.nodeLog(node)));
            } catch (Failure e) {
                progress.accept("cannot record why " + node + " has exited: " + e.getMessage());
            }
        }
    }

    private ProcessHandle launch(String node) throws Failure {
        Path log = directory.nodeLog(node);
        List<String> command = NodeJvm.command(
                options.java(),
                program,
                store.getSpec().limits().maxValueBytes(),
                names.size(),
                options.javaOptions(StartOptions.NODE_JAVA_OPTS),
                directory.nodeConfig(node).toAbsolutePath());
        try {
            Files.createDirectories(log.getParent());
            Files.createDirectories(directory.nodeData(node));
            Path file = directory.nodeConfig(node);
            Optional<String> written = Documents.read(file);
            String config =
                    written.or(() -> Optional.ofNullable(startedWith.get(node))).orElse("");
            if (written.isEmpty()) { // the node's whole directory was deleted
                Documents.write(file, config);
            }
            ProcessBuilder builder = new ProcessBuilder(command);
            NodeJvm.limitMallocArenas(builder.environment());
            NodeJvm.useDecimalPoint(builder.environment());
            ProcessHandle process = builder.directory(program.directory().toFile())
                    .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start()
                    .toHandle();
            startedWith.put(node, config);
            launches.incrementAndGet();
            return process;
        } catch (IOException e) {
            throw Failure.of("cannot start " + node, e);
        }
    }

    private void record(Map<String, OptionalLong> pids) {
        List<ClusterFile.Node> nodes = new ArrayList<>();
        pids.forEach((name, pid) -> {
            NodePorts ports = identity.portsOf(name);
            nodes.add(new ClusterFile.Node(
                    name,
                    pid,
                    ports.url(),
                    ports.adminUrl(),
                    directory.nodeData(name).toAbsolutePath()));
        });
        try {
            new ClusterFile(
                            store.getMetadata().getName(),
                            LocalTls.ca(directory).toAbsolutePath(),
                            nodes)
                    .write(directory);
        } catch (Failure e) {
            progress.accept("cannot record which nodes run: " + e.getMessage());
        }
    }

    /** Reads the last line of a log that is no frame of a stack trace: a node logs the reason before it ends. */
    static String lastLine(Path log) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long start = Math.max(0, file.length() - LOG_TAIL_BYTES_MAX);
            byte[] bytes = new byte[(int) (file.length() - start)];
            file.seek(start);
            file.readFully(bytes);
            List<String> lines = new String(bytes, StandardCharsets.UTF_8)
                    .strip()
                    .lines()
                    .filter(line -> !line.startsWith("\t"))
                    .toList();
            return lines.isEmpty() ? "nothing" : lines.getLast().strip();
        } catch (IOException e) {
            return "nothing (" + e.getMessage() + ")";
        }
    }
}
