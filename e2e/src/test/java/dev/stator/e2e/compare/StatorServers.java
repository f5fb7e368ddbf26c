package dev.stator.e2e.compare;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.e2e.large.DataSet;
import dev.stator.e2e.large.JobFailure;
import dev.stator.e2e.large.Loader;
import dev.stator.e2e.large.MeasuredStore;
import dev.stator.e2e.large.MemoryLimit;
import dev.stator.e2e.large.Node;
import dev.stator.e2e.large.RunningCommands;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A local store of {@code stator up}, called through the Java client over TLS. */
final class StatorServers implements Servers {
    private static final long LOAD_STEP_KEYS = 50_000;

    private final MeasuredStore store;

    StatorServers(SystemSpec spec, DataSet data, RunningCommands commands, Path directory) {
        List<String> launcher = new ArrayList<>(new MemoryLimit(directory).launcher());
        launcher.addAll(List.of(
                "env",
                "JAVA_HOME=" + spec.javaHome(),
                "STATOR_NODE_JAVA_OPTS=" + EventLogs.pauseOption(directory) + " "
                        + String.join(" ", spec.javaOptions()),
                spec.launcher().toString()));
        this.store =
                new MeasuredStore(commands, launcher, nodes -> manifest(spec, data, nodes), directory.resolve("store"));
    }

    @Override
    public void start() throws IOException, InterruptedException {
        store.up();
        store.settle();
    }

    @Override
    public void load(DataSet data) throws IOException, InterruptedException {
        try (StatorClient client = store.client()) {
            new Loader(client, data).putAll(LOAD_STEP_KEYS);
        }
        store.settle();
    }

    @Override
    public List<Long> nodePids() throws IOException {
        List<Long> living = processes().stream().map(ProcessHandle::pid).toList();
        return store.nodes().stream().map(Node::pid).filter(living::contains).toList();
    }

    @Override
    public List<ProcessHandle> processes() throws IOException {
        return store.processes();
    }

    @Override
    public List<Path> dataDirectories() throws IOException {
        return store.nodes().stream().map(node -> node.data().resolve("db")).toList();
    }

    @Override
    public List<Event> jobs() throws IOException {
        List<Event> jobs = new ArrayList<>();
        List<Path> databases = dataDirectories();
        for (int node = 1; node <= databases.size(); node++) {
            jobs.addAll(EventLogs.jobs(node, databases.get(node - 1)));
        }
        return jobs;
    }

    @Override
    public Client connect() throws IOException {
        return new JavaClient(store.client());
    }

    static void requireWritten(WriteResult result) {
        if (!(result instanceof WriteResult.Written)) {
            throw new JobFailure(result.toString());
        }
    }

    private static String manifest(SystemSpec spec, DataSet data, int nodes) {
        return """
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: compare}
                spec:
                  replication: {factor: 3, readQuorum: 2, writeQuorum: 2}
                  partitions: %d
                  durability: %s
                  conflictResolution: %s
                  nodePools:
                  - {name: std, replicas: %d, capacityWeight: 100, storage: {size: 1Ti}}
                """.formatted(data.partitions(), spec.durability(), spec.conflicts(), nodes);
    }

    private record JavaClient(StatorClient client) implements Client {
        @Override
        public CompletionStage<Integer> readSize(long number) {
            return client.get(Key.of(DataSet.keyName(number))).thenApply(JavaClient::size);
        }

        @Override
        public CompletionStage<?> write(long number, byte[] value) {
            return client.put(Key.of(DataSet.keyName(number)), value).thenAccept(StatorServers::requireWritten);
        }

        @Override
        public JsonObjects objects() {
            return new JsonObjects(client);
        }

        @Override
        public ExpiringValues expiring() {
            return new ExpiringValues(client);
        }

        @Override
        public void close() {
            client.close();
        }

        /** Concurrent puts may leave siblings, which must have one size. */
        private static int size(ReadResult result) {
            if (result instanceof ReadResult.Found found) {
                return found.value().length;
            }
            if (result instanceof ReadResult.Siblings siblings) {
                int size = siblings.versions().get(0).value().length;
                if (siblings.versions().stream().allMatch(version -> version.value().length == size)) {
                    return size;
                }
            }
            throw new JobFailure(result.toString());
        }
    }
}
