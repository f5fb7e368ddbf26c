package dev.stator.cli.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * {@code cluster.json}: the nodes of a local cluster, their processes and addresses. Rewritten after every change.
 *
 * @param ca file with the certificate authority of the nodes
 */
public record ClusterFile(String name, Path ca, List<Node> nodes) {
    public ClusterFile {
        nodes = List.copyOf(nodes);
    }

    /**
     * One node.
     *
     * @param pid of the running process; empty, and null in the file, while there is none
     * @param url for users
     * @param admin health, metrics and status
     */
    public record Node(String name, OptionalLong pid, String url, String admin, Path data) {}

    /** @throws Failure if there is no cluster in the directory, or its file is broken */
    public static ClusterFile read(ClusterDirectory directory) throws Failure {
        Path file = directory.clusterFile();
        return readIfPresent(directory)
                .orElseThrow(() -> new Failure("there is no cluster in " + directory.root() + ": no "
                        + file.getFileName() + "; start one with " + directory.command("up")));
    }

    static Optional<ClusterFile> readIfPresent(ClusterDirectory directory) throws Failure {
        Optional<ClusterFile> file = readAsWritten(directory);
        return Relocation.isUnstartedCopy(directory) ? file.map(original -> original.stoppedIn(directory)) : file;
    }

    private ClusterFile stoppedIn(ClusterDirectory copy) {
        List<Node> stopped = nodes.stream()
                .map(node -> new Node(
                        node.name(), OptionalLong.empty(), node.url(), node.admin(), copy.nodeData(node.name())))
                .toList();
        return new ClusterFile(name, LocalTls.ca(copy), stopped);
    }

    static Optional<ClusterFile> readAsWritten(ClusterDirectory directory) throws Failure {
        Path file = directory.clusterFile();
        Optional<JsonNode> json;
        try {
            json = Documents.readJson(file);
        } catch (Failure e) {
            throw damaged(file, e);
        }
        if (json.isEmpty()) {
            return Optional.empty();
        }
        JsonNode root = json.get();
        if (!root.path("name").isTextual()
                || !root.path("ca").isTextual()
                || !root.path("nodes").isArray()) {
            throw damaged(file, null);
        }
        List<Node> nodes = new ArrayList<>();
        for (JsonNode node : json.get().path("nodes")) {
            JsonNode pid = node.path("pid");
            nodes.add(new Node(
                    node.path("name").asText(),
                    pid.canConvertToLong() ? OptionalLong.of(pid.asLong()) : OptionalLong.empty(),
                    node.path("url").asText(),
                    node.path("admin").asText(),
                    Path.of(node.path("data").asText())));
        }
        return Optional.of(new ClusterFile(
                json.get().path("name").asText(), Path.of(json.get().path("ca").asText()), nodes));
    }

    private static Failure damaged(Path file, @Nullable Failure cause) {
        String message = file + " cannot be parsed: delete it, and 'stator up' recreates it; it holds no data";
        return cause == null ? new Failure(message) : new Failure(message, cause);
    }

    void write(ClusterDirectory directory) throws Failure {
        ObjectNode file =
                JsonNodeFactory.instance.objectNode().put("name", name).put("ca", ca.toString());
        ArrayNode list = file.putArray("nodes");
        nodes.forEach(node -> list.addObject()
                .put("name", node.name())
                .put("pid", node.pid().isPresent() ? Long.valueOf(node.pid().getAsLong()) : null)
                .put("url", node.url())
                .put("admin", node.admin())
                .put("data", node.data().toString()));
        Documents.writePublic(directory.clusterFile(), Documents.json(file));
    }
}
