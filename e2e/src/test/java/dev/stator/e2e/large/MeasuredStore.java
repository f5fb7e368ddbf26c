package dev.stator.e2e.large;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.StatorClient;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/** One local store, driven by the {@code stator} command. */
public final class MeasuredStore {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int NODES = 3;

    /** A pause between two compactions is shorter than this. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    private final RunningCommands commands;
    private final List<String> launcher;
    private final IntFunction<String> manifestOfNodes;
    private final Path directory;

    /**
     * @param launcher the words that run the {@code stator} command
     * @param manifestOfNodes returns the manifest for a number of nodes
     */
    public MeasuredStore(
            RunningCommands commands, List<String> launcher, IntFunction<String> manifestOfNodes, Path directory) {
        this.commands = commands;
        this.launcher = List.copyOf(launcher);
        this.manifestOfNodes = manifestOfNodes;
        this.directory = directory;
    }

    public Path directory() {
        return directory;
    }

    public void up() throws IOException, InterruptedException {
        command("up", "--detach", "-f", manifest(NODES)).await();
    }

    void down() throws IOException, InterruptedException {
        command("down").await();
    }

    /** Applies the unchanged manifest. The command ends when no move is left and all replicas are in sync. */
    Subprocess apply() throws IOException {
        return command("apply", "-f", manifest(NODES));
    }

    /** Begins to give a fourth node its share. The command ends when all copies are equal. */
    Subprocess addNode() throws IOException {
        return command("apply", "-f", manifest(NODES + 1));
    }

    Subprocess command(String... words) throws IOException {
        List<String> all = new ArrayList<>(launcher);
        all.addAll(List.of(words));
        all.addAll(List.of("--data", directory.toString()));
        return commands.start(all);
    }

    public List<Node> nodes() throws IOException {
        List<Node> nodes = new ArrayList<>();
        for (JsonNode node : file("cluster.json").path("nodes")) {
            nodes.add(new Node(
                    node.path("name").asText(),
                    node.path("pid").asLong(),
                    node.path("url").asText(),
                    node.path("admin").asText()));
        }
        return nodes;
    }

    /** Opens a client whose callbacks must not block. */
    public StatorClient client() throws IOException {
        return client(nodes(), true);
    }

    /** Opens a client that asks only these nodes. */
    StatorClient clientOf(List<Node> nodes) throws IOException {
        return client(nodes, false);
    }

    /** Returns a client for HTTP/1.1 that trusts the store. */
    HttpClient httpClient() throws IOException {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(Authority.trusting(
                        Path.of(file("cluster.json").path("ca").asText())))
                .build();
    }

    /** Waits until no node compacts, compares or builds an index, and has not for a moment. */
    public void settle() throws IOException, InterruptedException {
        long begun = System.nanoTime();
        AtomicLong busy = new AtomicLong(begun);
        commands.waiting().until(directory.getFileName() + " to settle", () -> {
            Optional<String> work = firstOf(Metrics::work);
            if (work.isPresent()) {
                busy.set(System.nanoTime());
            }
            return work.or(() -> Waiting.unless(System.nanoTime() - busy.get() > QUIET.toNanos(), "it just worked"));
        });
        Progress.say("%s has settled after %.1f s", directory.getFileName(), (busy.get() - begun) / 1e9);
    }

    /** Returns why copies may differ; empty if all nodes reach each other and have no comparison due. */
    Optional<String> difference() throws IOException {
        return firstOf(Metrics::difference);
    }

    /** Returns the living supervisor and nodes. A pid counts only if its command names this directory. */
    public List<ProcessHandle> processes() throws IOException {
        return LongStream.concat(
                        LongStream.of(file("supervisor.json").path("pid").asLong()),
                        nodes().stream().mapToLong(Node::pid))
                .filter(pid -> Proc.names(pid, directory))
                .mapToObj(ProcessHandle::of)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> firstOf(BiFunction<Metrics, Integer, Optional<String>> question) throws IOException {
        List<Node> nodes = nodes();
        for (Node node : nodes) {
            Optional<String> answer = question.apply(node.metrics(), nodes.size());
            if (answer.isPresent()) {
                return Optional.of(node.name() + " " + answer.get());
            }
        }
        return Optional.empty();
    }

    private StatorClient client(List<Node> nodes, boolean isRingAware) throws IOException {
        ClientConfig config = ClientConfig.of(
                        nodes.stream().map(node -> Address.parse(node.url())).toList(),
                        Files.readString(Path.of(file("cluster.json").path("ca").asText())))
                .withTimeout(ClientConfig.TIMEOUT_MAX);
        return StatorClient.openWithCallbacksOnLoop(isRingAware ? config : config.withoutRing());
    }

    private String manifest(int nodes) throws IOException {
        Path file = directory.resolveSibling(nodes + "-nodes.yaml");
        return Files.writeString(file, manifestOfNodes.apply(nodes)).toString();
    }

    private JsonNode file(String name) throws IOException {
        Path file = directory.resolve(name);
        return Files.exists(file) ? JSON.readTree(file.toFile()) : MissingNode.getInstance();
    }
}
