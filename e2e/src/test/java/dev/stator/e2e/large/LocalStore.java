package dev.stator.e2e.large;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.LongStream;

/** One local store, known by its directory and driven by the {@code stator} command. */
public class LocalStore {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final RunningCommands commands;
    private final List<String> launcher;
    private final Path directory;

    /** @param launcher the words that run the {@code stator} command */
    public LocalStore(RunningCommands commands, List<String> launcher, Path directory) {
        this.commands = commands;
        this.launcher = List.copyOf(launcher);
        this.directory = directory;
    }

    public final Path directory() {
        return directory;
    }

    public final Subprocess command(String... words) throws IOException {
        List<String> all = new ArrayList<>(launcher);
        all.addAll(List.of(words));
        all.addAll(List.of("--data", directory.toString()));
        return commands.start(all);
    }

    public final void down() throws IOException, InterruptedException {
        command("down").await();
    }

    public final List<Node> nodes() throws IOException {
        List<Node> nodes = new ArrayList<>();
        for (JsonNode node : file("cluster.json").path("nodes")) {
            nodes.add(new Node(
                    node.path("name").asText(),
                    node.path("pid").asLong(),
                    node.path("url").asText(),
                    node.path("admin").asText(),
                    Path.of(node.path("data").asText())));
        }
        return nodes;
    }

    /** Returns the default settings of a client of these nodes. */
    public final ClientConfig clientConfig(List<Node> nodes) throws IOException {
        return ClientConfig.of(
                nodes.stream().map(node -> Address.parse(node.url())).toList(), Files.readString(ca()));
    }

    final Path ca() throws IOException {
        return Path.of(file("cluster.json").path("ca").asText());
    }

    /** Returns why copies may differ; empty if all nodes reach each other and have no comparison due. */
    public final Optional<String> difference() throws IOException {
        return firstOf(Metrics::difference);
    }

    /** Returns the first report of a node whose link has another state; empty if there is none. */
    public final Optional<String> linkStateOtherThan(String state) throws IOException {
        for (Node node : nodes()) {
            JsonNode link = node.status().at("/links/0");
            if (!link.path("state").asText().equals(state)) {
                return Optional.of(node.name() + " of " + directory.getFileName() + " reports "
                        + link.path("state").asText("no link") + " "
                        + link.path("message").asText());
            }
        }
        return Optional.empty();
    }

    /** Returns the living supervisor and nodes. A pid counts only if its command names this directory. */
    public final List<ProcessHandle> processes() throws IOException {
        return LongStream.concat(
                        LongStream.of(file("supervisor.json").path("pid").asLong()),
                        nodes().stream().mapToLong(Node::pid))
                .filter(pid -> Proc.names(pid, directory))
                .mapToObj(ProcessHandle::of)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Asks the metrics of each node, with the number of nodes, and returns the first answer. */
    public final Optional<String> firstOf(BiFunction<Metrics, Integer, Optional<String>> question) throws IOException {
        List<Node> nodes = nodes();
        for (Node node : nodes) {
            Optional<String> answer = question.apply(node.metrics(), nodes.size());
            if (answer.isPresent()) {
                return Optional.of(node.name() + " " + answer.get());
            }
        }
        return Optional.empty();
    }

    private JsonNode file(String name) throws IOException {
        Path file = directory.resolve(name);
        return Files.exists(file) ? JSON.readTree(file.toFile()) : MissingNode.getInstance();
    }
}
