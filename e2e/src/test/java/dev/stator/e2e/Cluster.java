package dev.stator.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.InProcessCommand;
import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.Patience;
import dev.stator.client.StatorClient;
import dev.stator.e2e.large.AdminPage;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A local cluster that {@code stator up} starts and that stops with the test. */
public final class Cluster implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A store of five nodes at (3,2,2). */
    static final String FIVE = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              replication: {factor: 3, readQuorum: 2, writeQuorum: 2}
              partitions: 64
              nodePools:
              - {name: std, replicas: 5, capacityWeight: 100, storage: {size: 1Gi}}
            """;

    /** A store of one node. */
    static final String ONE = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              replication: {factor: 1, readQuorum: 1, writeQuorum: 1}
              partitions: 64
              nodePools: [{name: std, replicas: 1}]
            """;

    /** One node as {@code cluster.json} describes it. */
    public record Node(String name, long pid, String url, String admin, String data) {
        boolean isAlive() {
            return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
        }
    }

    private final Shell shell;
    private final Path data;
    private final List<PortBlock> ports = new ArrayList<>();

    private Cluster(Shell shell, Path data) {
        this.shell = shell;
        this.data = data;
    }

    /** Returns the manifest {@link #FIVE} with another number of nodes. */
    static String ofNodes(int nodes) {
        return FIVE.replace("replicas: 5", "replicas: " + nodes);
    }

    /** @param manifest the cluster's manifest, or empty for the bundled one */
    static Cluster up(Path directory, String manifest) {
        return up(Shell.in(directory), directory, manifest);
    }

    /**
     * Starts nodes with settings that the manifest does not have: see NodeConfig, and the variables that {@code stator
     * up} reads.
     */
    static Cluster upWith(Map<String, String> variables, Path directory, String manifest) {
        Shell shell = Shell.in(directory);
        variables.forEach(shell::set);
        return up(shell, directory, manifest);
    }

    /** Starts nodes that each may fill this many bytes, however much space their common volume has. */
    static Cluster upWithDisksOf(long capacityBytes, Path directory, String manifest) {
        return upWith(Map.of("STATOR_DISK_CAPACITY_BYTES", Long.toString(capacityBytes)), directory, manifest);
    }

    /** Starts a cluster whose first node has a disk of its own, where such a disk can be made. */
    static Cluster upWith(SmallDisk disk, Map<String, String> variables, Path directory, String manifest) {
        Shell shell = Shell.in(directory);
        variables.forEach(shell::set);
        shell.set("STATOR_WRITE_BUFFER_BYTES", "1048576"); // RocksDB reserves as much for its log
        return disk.isPossible()
                ? up(directory, manifest, shell, words -> shell.bash(disk.mountedFor(words), Eventually.GUARD_SECONDS))
                : up(shell, directory, manifest);
    }

    /** Starts so many nodes with the default settings and JVM options, which may take minutes. */
    static Cluster upWithNodes(int nodes, Path directory) {
        Shell shell = Shell.in(directory);
        shell.set("STATOR_NODE_JAVA_OPTS", "");
        String manifest = ofNodes(nodes).replace("partitions: 64", "partitions: 1024");
        return up(directory, manifest, shell, words -> shell.bash("./stator '" + String.join("' '", words) + "'", 900));
    }

    public static Cluster up(Shell shell, Path directory, String manifest) {
        return up(directory, manifest, shell, words -> shell.stator(words.toArray(new String[0])));
    }

    private static Cluster up(
            Path directory, String manifest, Shell shell, Function<List<String>, Shell.Result> command) {
        Path data = dataIn(directory);
        List<String> arguments = new ArrayList<>(List.of("up", "--detach", "--data", data.toString()));
        if (!manifest.isEmpty()) {
            Path file = directory.resolve("store.yaml");
            try {
                Files.writeString(file, manifest);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            arguments.addAll(List.of("-f", file.toString()));
        }
        Cluster cluster = new Cluster(shell, data).withReservedPorts("cart");
        Shell.Result result = command.apply(arguments);
        if (result.exit() != 0) {
            cluster.close();
            result.orFail();
        }
        return cluster;
    }

    /** Returns the cluster in this directory, which a test starts by a command of its own. */
    static Cluster in(Shell shell, String data) {
        return new Cluster(shell, shell.directory().resolve(data));
    }

    /** Gives a store of this name ports that no other test takes. A store that has run before keeps its ports. */
    Cluster withReservedPorts(String store) {
        if (!Files.exists(data)) {
            ports.add(PortBlock.reserveFor(store, data));
        }
        return this;
    }

    /** Returns where {@code up} keeps the cluster of this directory. The directory may hold an older cluster. */
    public static Path dataIn(Path directory) {
        return directory.resolve("data");
    }

    /** Returns where the first node of this pool keeps its data. The cluster need not exist yet. */
    static Path dataOfFirstNode(Path directory, String pool) {
        return dataIn(directory).resolve("nodes").resolve("cart-" + pool + "-0").resolve("data");
    }

    /** Returns the process that keeps the nodes running. */
    long supervisor() throws IOException {
        return JSON.readTree(data.resolve("supervisor.json").toFile())
                .path("pid")
                .asLong();
    }

    /** Returns what a node has logged so far. */
    String logOf(Node node) throws IOException {
        return Files.readString(data.resolve("logs").resolve(node.name() + ".log"));
    }

    /** Returns the sum over all labels, which is 0 without any. Fails if the node does not know the name. */
    double metric(int index, String name) {
        return metric(index, name, "");
    }

    /** Returns the sum over the samples that have a label with this value, or over all for an empty value. */
    double metric(int index, String name, String label) {
        List<String> lines = answer(index, "/metrics")
                .lines()
                .filter(line -> line.startsWith(name + " ")
                        || line.startsWith(name + "{")
                        || line.startsWith("# TYPE " + name + " "))
                .toList();
        if (lines.isEmpty()) {
            throw new AssertionError(node(index).name() + " has no metric " + name);
        }
        return lines.stream()
                .filter(line -> !line.startsWith("#") && (label.isEmpty() || line.contains('"' + label + '"')))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /** Asks a node's admin port until it answers. */
    private String answer(int index, String path) {
        return Eventually.await(path + " of node " + index)
                .until(() -> admin(node(index), path), Optional::isPresent)
                .orElseThrow();
    }

    /** Returns what a node's admin port answers; empty if the node does not answer, or not with 200. */
    private static Optional<String> admin(Node node, String path) {
        return AdminPage.read(node.admin() + path);
    }

    Shell.Result stator(String command, String... arguments) {
        List<String> all = new ArrayList<>(List.of(command, "--data", data.toString()));
        all.addAll(List.of(arguments));
        return shell.stator(all.toArray(new String[0]));
    }

    /** Runs a command for this cluster as an {@link InProcessCommand}. */
    Shell.Result inProcess(String command, String... arguments) {
        List<String> all = new ArrayList<>(List.of(command, "--data", data.toString()));
        all.addAll(List.of(arguments));
        return InProcessCommand.run(all.toArray(new String[0]));
    }

    /** Starts the stopped cluster again from the same directories. */
    Shell.Result upAgain() {
        return shell.stator("up", "--detach", "--data", data.toString());
    }

    private JsonNode file() {
        try {
            return JSON.readTree(data.resolve("cluster.json").toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<Node> nodes() {
        List<Node> nodes = new ArrayList<>();
        for (JsonNode node : file().get("nodes")) {
            nodes.add(new Node(
                    node.get("name").asText(),
                    node.get("pid").asLong(),
                    node.get("url").asText(),
                    node.get("admin").asText(),
                    node.get("data").asText()));
        }
        return nodes;
    }

    Node node(int index) {
        return nodes().get(index);
    }

    public Path ca() {
        return Path.of(file().get("ca").asText());
    }

    StatorClient client() {
        return StatorClient.open(config(nodes()));
    }

    StatorClient clientWithTimeout(Duration timeout) {
        return StatorClient.open(config(nodes()).withTimeout(timeout));
    }

    /** Returns a client that asks only this node. */
    StatorClient clientOf(Node node) {
        return StatorClient.open(config(List.of(node)).withoutRing());
    }

    /** Returns a client that repeats a request until the store serves it, so that a busy machine fails none. */
    public StatorClient patientClient() {
        return StatorClient.open(patient(config(nodes())));
    }

    /** Returns a {@link #patientClient} that asks only this node. */
    StatorClient patientClientOf(Node node) {
        return StatorClient.open(patient(config(List.of(node)).withoutRing()));
    }

    private static ClientConfig patient(ClientConfig config) {
        return config.withTimeout(ClientConfig.TIMEOUT_MAX)
                .withPatience(new Patience(Duration.ofSeconds(Eventually.GUARD_SECONDS), System.out::println));
    }

    private ClientConfig config(List<Node> nodes) {
        try {
            List<Address> addresses =
                    nodes.stream().map(node -> Address.parse(node.url())).toList();
            return ClientConfig.of(addresses, Files.readString(ca()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends a node with SIGTERM. It stays down until {@link #start}. */
    void stop(int index) {
        inProcess("stop", node(index).name()).orFail();
    }

    /** Ends a node with SIGKILL. It stays down until {@link #start}. */
    public void kill(int index) {
        inProcess("stop", node(index).name(), "--kill").orFail();
    }

    /** Starts a node that is down, and returns once it serves. */
    public void start(int index) {
        Shell.Result started = inProcess("start", node(index).name());
        if (!started.err().contains("It may only need longer")) { // the command waits for a minute only
            started.orFail();
        }
        Eventually.await("the start of node " + index).until(() -> isReady(index));
    }

    /** Kills a node with SIGKILL. Returns once the supervisor has started it again under another pid. */
    public void killAndAwaitReturn(int index) {
        Node before = node(index);
        ProcessHandle.of(before.pid()).orElseThrow().destroyForcibly();
        awaitReturn(before, index);
    }

    void awaitReturn(Node before, int index) {
        Eventually.await("the restart of " + before.name())
                .until(() -> node(index).pid() != before.pid() && isReady(index));
    }

    /** Kills all nodes at once with SIGKILL. Returns once the supervisor has started all of them again. */
    void killAllAndAwaitReturn(Runnable meanwhile) {
        List<Node> before = nodes();
        before.forEach(node -> ProcessHandle.of(node.pid()).orElseThrow().destroyForcibly());
        before.forEach(node -> ProcessHandle.of(node.pid())
                .ifPresent(process -> process.onExit().join()));
        meanwhile.run();
        for (int i = 0; i < before.size(); i++) {
            awaitReturn(before.get(i), i);
        }
    }

    /** Sends a signal to a node's process, by the signal's name. */
    void signal(int index, String signal) {
        shell.bash("kill -" + signal + " " + node(index).pid(), 10).orFail();
    }

    Shell.Result bash(String command) {
        return shell.bash(command, 30);
    }

    /** Returns the bytes of hints that all nodes together keep. */
    long hintedBytes() throws IOException {
        long bytes = 0;
        for (Node node : nodes()) {
            for (JsonNode hints : statusIfThere(node).path("hints")) {
                bytes += hints.path("bytes").asLong();
            }
        }
        return bytes;
    }

    /** Waits until all nodes are up, no hints are left, and all owners hold equal copies. */
    void awaitFullReplication() {
        awaitFullReplication(Eventually.GUARD_SECONDS);
    }

    void awaitFullReplication(long secondsMax) {
        Eventually.within(secondsMax, "delivery of all hints, and equal copies")
                .pollInterval(Duration.ofMillis(500))
                .until(this::isFullyReplicated);
    }

    /** Waits until no node reports another as unreachable. */
    void awaitConnections() {
        for (Node node : nodes()) {
            Eventually.await("the connections of " + node.name())
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(250))
                    .until(
                            () -> JSON.readTree(
                                            admin(node, "/status?brief=true").orElse("{}"))
                                    .path("unreachable"),
                            unreachable -> unreachable.isArray() && unreachable.isEmpty());
        }
    }

    /** Waits until a node has told the others how many writes it has synced. At rest, its messages are gossip. */
    void awaitGossipOf(int index) {
        double before = metric(index, "stator_internode_total", "message_received");
        Eventually.await("gossip")
                .until(() -> metric(index, "stator_internode_total", "message_received") > before + 20);
    }

    /** Waits until all nodes report this state of the first link. */
    void awaitLink(String state) {
        for (Node node : nodes()) {
            Eventually.await("the link of " + node.name() + " to be " + state)
                    .until(
                            () -> statusIfThere(node).at("/links/0"),
                            link -> link.path("state").asText().equals(state));
        }
    }

    /** Asks the nodes first, which is cheap, and then the command. */
    private boolean isFullyReplicated() throws IOException {
        for (Node node : nodes()) {
            JsonNode status = statusIfThere(node);
            if (status.path("hintsTotal").asInt(1) + status.path("treePairsDue").asInt(1) > 0) {
                return false;
            }
        }
        return JSON.readTree(inProcess("status", "--json").orFail().out())
                .path("fullyReplicated")
                .asBoolean();
    }

    /** Returns what {@code stator status} prints for each node, in the order of the nodes. */
    JsonNode status() throws IOException {
        return JSON.readTree(inProcess("status", "--json").orFail().out()).path("nodes");
    }

    /** Returns what a node reports about itself and the other nodes. */
    JsonNode statusOf(int index) throws IOException {
        return JSON.readTree(answer(index, "/status"));
    }

    private static JsonNode statusIfThere(Node node) throws IOException {
        return JSON.readTree(admin(node, "/status").orElse("{}"));
    }

    /** Returns the disk state that a node reports; empty if the node does not answer. */
    String disk(int index) throws IOException {
        return statusIfThere(node(index)).at("/disk/state").asText();
    }

    boolean isReady(int index) {
        return admin(node(index), "/readyz").isPresent();
    }

    @Override
    public void close() {
        inProcess("down");
        for (Node node : Files.exists(data.resolve("cluster.json")) ? nodes() : List.<Node>of()) {
            ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroyForcibly);
        }
        ports.forEach(PortBlock::close);
    }
}
