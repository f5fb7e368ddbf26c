package dev.stator.e2e.large;

import dev.stator.client.ClientConfig;
import dev.stator.client.StatorClient;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/** A local store of three nodes, whose work is measured. */
public final class MeasuredStore extends LocalStore {
    private static final int NODES = 3;

    /** A pause between two compactions is shorter than this. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    private final Waiting waiting;
    private final IntFunction<String> manifestOfNodes;

    /**
     * @param launcher the words that run the {@code stator} command
     * @param manifestOfNodes returns the manifest for a number of nodes
     */
    public MeasuredStore(
            RunningCommands commands, List<String> launcher, IntFunction<String> manifestOfNodes, Path directory) {
        super(commands, launcher, directory);
        this.waiting = commands.waiting();
        this.manifestOfNodes = manifestOfNodes;
    }

    public void up() throws IOException, InterruptedException {
        command("up", "--detach", "-f", manifest(NODES)).await();
    }

    /** Applies the unchanged manifest. The command ends when no move is left and all replicas are in sync. */
    Subprocess apply() throws IOException {
        return command("apply", "-f", manifest(NODES));
    }

    /** Begins to give a fourth node its share. The command ends when all copies are equal. */
    Subprocess addNode() throws IOException {
        return command("apply", "-f", manifest(NODES + 1));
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
                .sslContext(Authority.trusting(ca()))
                .build();
    }

    /** Waits until no node compacts, compares or builds an index, and has not for a moment. */
    public void settle() throws IOException, InterruptedException {
        long begun = System.nanoTime();
        AtomicLong busy = new AtomicLong(begun);
        waiting.until(directory().getFileName() + " to settle", () -> {
            Optional<String> work = firstOf(Metrics::work);
            if (work.isPresent()) {
                busy.set(System.nanoTime());
            }
            return work.or(() -> Waiting.unless(System.nanoTime() - busy.get() > QUIET.toNanos(), "it just worked"));
        });
        Progress.say("%s has settled after %.1f s", directory().getFileName(), (busy.get() - begun) / 1e9);
    }

    private StatorClient client(List<Node> nodes, boolean isRingAware) throws IOException {
        ClientConfig config = clientConfig(nodes).withTimeout(ClientConfig.TIMEOUT_MAX);
        return StatorClient.openWithCallbacksOnLoop(isRingAware ? config : config.withoutRing());
    }

    private String manifest(int nodes) throws IOException {
        Path file = directory().resolveSibling(nodes + "-nodes.yaml");
        return Files.writeString(file, manifestOfNodes.apply(nodes)).toString();
    }
}
