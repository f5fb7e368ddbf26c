package dev.stator.e2e.compare;

import dev.stator.e2e.large.DataSet;
import dev.stator.e2e.large.FileTrees;
import dev.stator.e2e.large.JobFailure;
import dev.stator.e2e.large.MemoryLimit;
import dev.stator.e2e.large.Proc;
import dev.stator.e2e.large.RunningCommands;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Cassandra nodes with default settings on 127.0.0.1 to 127.0.0.3. They keep their ports from start to start. */
final class CassandraServers implements Servers {
    static final String TABLE = "compare.data";
    static final String COLUMNS = " (key text PRIMARY KEY, value blob)";
    static final String INSERT = "INSERT INTO " + TABLE + " (key, value) VALUES (?, ?)";

    /** The id is part of the name of the table's directory. */
    static final String TABLE_ID = "00000000-0000-1000-8000-000000000001";

    private static final Path SCRIPTS = Compare.CHECKOUT.resolve("e2e/compare-cassandra");
    private static final int TOKENS = 16;
    private static final int FIRST_STORAGE_PORT = 7000;
    private static final int FIRST_CLIENT_PORT = 9042;
    private static final int PORTS_MAX = 1000;

    private final SystemSpec spec;
    private final RunningCommands commands;
    private final Path directory;

    CassandraServers(SystemSpec spec, RunningCommands commands, Path directory) {
        this.spec = spec;
        this.commands = commands;
        this.directory = directory;
    }

    @Override
    public void start() throws IOException, InterruptedException {
        if (!Files.exists(directory.resolve("client-port"))) {
            install();
        }
        List<String> words = new ArrayList<>(new MemoryLimit(directory).launcher());
        words.addAll(List.of(
                SCRIPTS.resolve("start-nodes").toString(),
                directory.toString(),
                spec.javaHome().resolve("bin/java").toString(),
                EventLogs.pauseOption(directory)));
        words.addAll(spec.javaOptions());
        commands.start(words).await();
        commands.waiting().until(spec.name() + " to start", this::obstacle);
    }

    /**
     * Each node gets a copy of one SSTable, which it opens when the client creates the table. Cold nodes would take
     * many minutes for as many inserts. Hard links would let the nodes share the page cache.
     */
    @Override
    public void load(DataSet data) throws IOException, InterruptedException {
        Path draft = directory.resolve("sstable");
        FileTrees.delete(draft);
        commands.start(List.of(
                        spec.javaHome().resolve("bin/java").toString(),
                        "@" + SCRIPTS.resolve("jvm.options"),
                        "-Dlogback.configurationFile=" + SCRIPTS.resolve("logback.xml"),
                        "-Dcassandra.config=file://" + file(1, "/cassandra.yaml"),
                        "-Dcassandra.storagedir=" + draft,
                        "-cp",
                        directory.resolve("lib/*") + ":" + System.getProperty("java.class.path"),
                        getClass().getPackageName() + ".CassandraTable",
                        Files.createDirectories(draft).toString(),
                        Long.toString(data.keys()),
                        Integer.toString(data.valueBytes())))
                .await();
        for (int node = 1; node <= NODES; node++) {
            copyFiles(draft, file(node, "/data/" + TABLE.replace('.', '/') + "-" + TABLE_ID.replace("-", "")));
        }
        FileTrees.delete(draft);
    }

    @Override
    public List<Long> nodePids() throws IOException {
        List<Long> pids = new ArrayList<>();
        for (int node = 1; node <= NODES; node++) {
            pid(node).ifPresent(pids::add);
        }
        return pids;
    }

    @Override
    public List<ProcessHandle> processes() throws IOException {
        return nodePids().stream()
                .map(ProcessHandle::of)
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public List<Path> dataDirectories() {
        return IntStream.rangeClosed(1, NODES).mapToObj(node -> file(node, "")).toList();
    }

    /** The log of Cassandra is not read. */
    @Override
    public List<Event> jobs() {
        return List.of();
    }

    @Override
    public Client connect() throws IOException {
        int port = Integer.parseInt(Files.readString(directory.resolve("client-port")));
        List<InetSocketAddress> nodes = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> address(node, port))
                .toList();
        try {
            return Class.forName(getClass().getPackageName() + ".CassandraClient")
                    .asSubclass(Client.class)
                    .getDeclaredConstructor(List.class)
                    .newInstance(nodes);
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    "the driver cannot connect to " + spec.name() + ": " + Objects.requireNonNullElse(e.getCause(), e),
                    e);
        }
    }

    /** The nodes get a copy of the jars, so they outlive a clean build. */
    private void install() throws IOException {
        copyFiles(Path.of(System.getProperty("cassandra.jars")), directory.resolve("lib"));
        int storagePort = freePort(FIRST_STORAGE_PORT);
        int clientPort = freePort(FIRST_CLIENT_PORT);
        for (int node = 1; node <= NODES; node++) {
            Files.writeString(
                    Files.createDirectories(file(node, "")).resolve("cassandra.yaml"),
                    configuration(node, storagePort, clientPort));
        }
        Files.writeString(directory.resolve("client-port"), Integer.toString(clientPort));
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Each node is a seed and has evenly spaced tokens, so the nodes start together and share the keys equally. */
    private static String configuration(int node, int storagePort, int clientPort) {
        long step = Long.divideUnsigned(-1, NODES * TOKENS);
        String tokens = IntStream.range(0, TOKENS)
                .mapToObj(index -> Long.toString(Long.MIN_VALUE + step * (index * NODES + node)))
                .collect(Collectors.joining(","));
        return """
                cluster_name: compare
                partitioner: org.apache.cassandra.dht.Murmur3Partitioner
                endpoint_snitch: SimpleSnitch
                commitlog_sync: periodic
                commitlog_sync_period: 10000ms
                listen_address: 127.0.0.%1$d
                rpc_address: 127.0.0.%1$d
                storage_port: %2$d
                native_transport_port: %3$d
                num_tokens: %4$d
                initial_token: "%5$s"
                seed_provider:
                - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                  parameters:
                  - seeds: "127.0.0.1:%2$d,127.0.0.2:%2$d,127.0.0.3:%2$d"
                """.formatted(node, storagePort, clientPort, TOKENS, tokens);
    }

    private Optional<String> obstacle() throws IOException {
        for (int node = 1; node <= NODES; node++) {
            String log = Files.readString(file(node, ".log"), StandardCharsets.ISO_8859_1);
            if (pid(node).isEmpty()) {
                throw new JobFailure(
                        "node " + node + " of " + spec.name() + " has ended. Cassandra needs Java 17: name its"
                                + " home by --system " + spec.name() + ":java=DIR. The log " + file(node, ".log")
                                + " ends with:\n" + log.substring(Math.max(0, log.length() - 1000)));
            }
            if (!log.contains("Starting listening for CQL clients")) {
                return Optional.of("node " + node + " does not serve yet");
            }
        }
        return Optional.empty();
    }

    private Optional<Long> pid(int node) throws IOException {
        Path file = file(node, ".pid");
        return Optional.of(Files.exists(file) ? Files.readString(file).strip() : "")
                .filter(text -> !text.isEmpty())
                .map(Long::parseLong)
                .filter(pid -> Proc.names(pid, directory));
    }

    private Path file(int node, String suffix) {
        return directory.resolve("node-" + node + suffix);
    }

    private static int freePort(int first) {
        return IntStream.range(first, first + PORTS_MAX)
                .filter(port -> IntStream.rangeClosed(1, NODES).allMatch(node -> isFree(address(node, port))))
                .findFirst()
                .orElseThrow(() -> new JobFailure("no port from " + first + " on is free on 127.0.0.1 to 127.0.0.3"));
    }

    private static boolean isFree(InetSocketAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static InetSocketAddress address(int node, int port) {
        return new InetSocketAddress("127.0.0." + node, port);
    }
}
