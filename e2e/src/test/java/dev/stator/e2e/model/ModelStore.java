package dev.stator.e2e.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.e2e.Cluster;
import dev.stator.e2e.Shell;
import dev.stator.e2e.large.Authority;
import dev.stator.e2e.large.FileTrees;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A store of real processes, with the commands of the same build. All stories share it, one after another.
 *
 * <p>Each write reaches all owners before its answer, so every answer follows from the steps before it. One of the
 * three nodes is not an owner of a key, and forwards its requests.
 */
final class ModelStore implements AutoCloseable {
    enum Conflicts {
        SIBLINGS("Siblings"),
        LAST_WRITE_WINS("LastWriteWins");

        private final String resolution;

        Conflicts(String resolution) {
            this.resolution = resolution;
        }
    }

    private static final String MANIFEST = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              replication: {factor: 2, readQuorum: 2, writeQuorum: 2, quorum: Strict}
              conflictResolution: %s
              durability: Buffered
              partitions: 16
              limits: {maxSiblings: %d, maxValueBytes: %d}
              nodePools: [{name: std, replicas: 3}]
            """;

    /** Ends a test that hangs. */
    private static final Duration GUARD = Duration.ofMinutes(5);

    final Conflicts conflicts;

    private final Path directory;
    private final Program program;
    private final Cluster cluster;
    private final List<String> nodes;
    private final HttpClient http;
    private int stories;
    private int requests;

    /** @param checkout a built checkout of this repository */
    ModelStore(Path checkout, Conflicts conflicts) throws IOException {
        this.conflicts = conflicts;
        directory = Files.createTempDirectory("stator-model");
        program = new Program(checkout);
        Shell shell = Shell.in(directory, checkout);
        // The tombstones of earlier stories would slow lists and backups down.
        shell.set("STATOR_TOMBSTONE_MILLIS", "3000");
        shell.set("STATOR_SWEEP_MILLIS", "2000");
        cluster = Cluster.up(
                shell, directory, MANIFEST.formatted(conflicts.resolution, Limits.SIBLINGS, Limits.VALUE_BYTES));
        nodes = cluster.nodes().stream().map(Cluster.Node::url).toList();
        http = HttpClient.newBuilder()
                .sslContext(Authority.trusting(cluster.ca()))
                .version(HttpClient.Version.HTTP_1_1)
                .executor(Runnable::run)
                .build();
    }

    /** Deletes what the last story has left, and returns a name that no story has had. */
    String clear() {
        Eventually.within(GUARD.toSeconds(), "an empty store")
                .pollInSameThread()
                .ignoreException(Story.TooSlow.class)
                .untilAsserted(() -> list("").forEach(line ->
                        send(Request.of("delete", line.path("key").asText()))));
        requests = 0; // a story asks the same nodes each time it runs
        return "story" + ++stories;
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    Answer send(Request request) {
        return send(request.toHttp(nextNode()));
    }

    Answer sendBatch(List<Request> operations) {
        ObjectNode body = Json.object();
        operations.forEach(operation -> body.withArray("operations").add(operation.toOperation()));
        Answer answer = send(HttpRequest.newBuilder(URI.create(nextNode() + "/v1/batch"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
        resultsOf(answer).forEach(ModelStore::requireServed);
        return answer;
    }

    static List<Answer> resultsOf(Answer batch) {
        return batch.json().path("results").valueStream().map(Answer::of).toList();
    }

    /** Returns the lines of all pages of a list, without their cursors. */
    List<JsonNode> list(String query) {
        List<JsonNode> lines = new ArrayList<>();
        String after = "";
        do {
            Answer page = send(HttpRequest.newBuilder(URI.create(nextNode() + "/v1/keys?after=" + after + query)));
            after = "";
            for (JsonNode line : Json.parseLines(page.body())) {
                if (line.has("after")) {
                    after = Request.encoded(line.path("after").asText());
                } else {
                    lines.add(line);
                }
            }
        } while (!after.isEmpty());
        return lines;
    }

    /** Runs a command, and adds the option that selects this store unless the command needs none. */
    Shell.Result stator(List<String> words) {
        boolean needsStore = Stream.of("--list", "--verify", "--delete").noneMatch(words::contains);
        List<String> store =
                needsStore ? List.of("--data", Cluster.dataIn(directory).toString()) : List.of();
        return program.run(Stream.concat(words.stream(), store.stream()).toArray(String[]::new));
    }

    private String nextNode() {
        return nodes.get(requests++ % nodes.size());
    }

    private Answer send(HttpRequest.Builder request) {
        request.header("Stator-Timeout", "10s").timeout(GUARD);
        try {
            return requireServed(Answer.of(http.send(request.build(), HttpResponse.BodyHandlers.ofString())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    private static Answer requireServed(Answer answer) {
        if (answer.status() == 503 || answer.status() == 504) {
            throw new Story.TooSlow(answer.json().path("type").asText());
        }
        return answer;
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        FileTrees.delete(directory);
    }
}
