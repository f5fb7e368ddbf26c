package dev.stator.e2e.soak;

import dev.stator.e2e.large.FileTrees;
import dev.stator.e2e.large.JobFailure;
import dev.stator.e2e.large.LocalStore;
import dev.stator.e2e.large.Node;
import dev.stator.e2e.large.Proc;
import dev.stator.e2e.large.RunningCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The store of five nodes that most clients use, and the store of one node that is linked to it.
 *
 * <p>The release's {@code stator up} supervises the nodes until the end. Java reads a file of options at each start of
 * a node, and its class path there replaces the release's. So a restart upgrades one node.
 */
final class Stores {
    private final Settings settings;
    private final Programs programs;
    private final RunningCommands commands;
    private final Path directory;
    private final Path javaOptions;
    private final LocalStore main;
    private final LocalStore linked;
    private final LocalStore restored;
    private volatile long linkedUpSinceMillis;

    Stores(Settings settings, Programs programs, RunningCommands commands, Path directory) throws IOException {
        this.settings = settings;
        this.programs = programs;
        this.commands = commands;
        this.directory = directory;
        this.javaOptions = Files.writeString(directory.resolve("java-options"), "");
        this.main = store(programs.launcher(), "main");
        this.linked = store(programs.launcher(), "linked");
        this.restored = store(programs.launcher(), "restored");
    }

    private LocalStore store(String launcher, String name) {
        return new LocalStore(commands, withEnvironment(launcher), directory.resolve(name));
    }

    /**
     * The heap and the direct buffers have the shares of the limit that they have in a pod. A command has a lower
     * priority than the clients, since both use one share of CPU, and requests would time out before they are sent.
     */
    private List<String> withEnvironment(String launcher) {
        return List.of(
                "nice",
                "env",
                "STATOR_NODE_JAVA_OPTS=-Xmx" + (settings.heapBytesMax() >> 20) + "m -XX:MaxDirectMemorySize="
                        + (settings.memoryBytes() * 24 / 100 >> 20) + "m @" + javaOptions,
                "STATOR_DISK_CAPACITY_BYTES=" + settings.diskCapacityBytes(),
                "STATOR_TOMBSTONE_MILLIS=" + settings.tombstoneMillis(),
                "STATOR_SWEEP_MILLIS=" + settings.sweepMillis(),
                launcher);
    }

    LocalStore main() {
        return main;
    }

    LocalStore linked() {
        return linked;
    }

    List<LocalStore> all() {
        return List.of(main, linked, restored);
    }

    /** Starts both stores as the release, and links them. */
    void startReleased() throws IOException, InterruptedException {
        String release = programs.releasedLauncher();
        store(release, "main")
                .command("up", "--detach", "-f", manifest("main", 3, Settings.NODES, Map.of()))
                .await();
        store(release, "linked")
                .command("up", "--detach", "-f", manifest("linked", 1, 1, Map.of()))
                .await();
        List<String> link = new ArrayList<>(withEnvironment(release));
        link.addAll(List.of("up", "--detach", "--links", "main=" + main.directory() + ",linked=" + linked.directory()));
        commands.start(link).await();
    }

    /** Restarts one node as the checkout's program. */
    void upgrade(LocalStore store, String name) throws IOException, InterruptedException {
        Path jar = programs.nodeJar();
        stop(store, name);
        Files.writeString(javaOptions, "-cp '" + jar + "'");
        start(store, name);
        if (!Proc.descriptors(node(store, name).pid()).contains(jar.toString())) {
            throw new JobFailure(name + " has not started from " + jar);
        }
    }

    /** Returns once the node has exited. */
    void stop(LocalStore store, String name, String... flags) throws IOException, InterruptedException {
        if (store.equals(linked)) {
            linkedUpSinceMillis = Long.MAX_VALUE;
        }
        run(store, "stop", name, flags);
    }

    /** Returns once the node serves. */
    void start(LocalStore store, String name, String... flags) throws IOException, InterruptedException {
        run(store, "start", name, flags);
    }

    /** Notes that the stores have recovered. A node that has just started may be too slow for its first clients. */
    void recovered() {
        linkedUpSinceMillis = Math.min(linkedUpSinceMillis, System.currentTimeMillis());
    }

    /** Returns whether the linked store had recovered from the last stop of its node by then. Any thread may ask. */
    boolean isLinkedUpSince(long millis) {
        return linkedUpSinceMillis <= millis;
    }

    private static void run(LocalStore store, String command, String name, String... flags)
            throws IOException, InterruptedException {
        store.command(Stream.concat(Stream.of(command, name), Stream.of(flags)).toArray(String[]::new))
                .await();
    }

    static Node node(LocalStore store, String name) throws IOException {
        return store.nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns once all moves have ended. */
    void apply(int nodes, Map<Integer, Integer> weights) throws IOException, InterruptedException {
        main.command("apply", "-f", manifest("main", 3, nodes, weights)).await();
    }

    /** Stops both stores and deletes their data, so that a restore has their space. Their logs stay. */
    void deleteData() throws IOException, InterruptedException {
        for (LocalStore store : List.of(main, linked)) {
            store.down();
            FileTrees.delete(store.directory().resolve("nodes"));
        }
    }

    /** Returns a new store of one node, without links. */
    LocalStore startEmpty() throws IOException, InterruptedException {
        restored.command("up", "--detach", "-f", manifest("restored", 1, 1, Map.of()))
                .await();
        return restored;
    }

    private String manifest(String name, int factor, int nodes, Map<Integer, Integer> weights) throws IOException {
        String overrides = weights.entrySet().stream()
                .map(weight -> "{ordinal: " + weight.getKey() + ", capacityWeight: " + weight.getValue() + "}")
                .collect(Collectors.joining(", "));
        String text = """
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: %s}
                spec:
                  replication: {factor: %d, readQuorum: %d, writeQuorum: %d}
                  partitions: %d
                  nodePools:
                  - {name: std, replicas: %d, capacityWeight: 100, storage: {size: 1Ti}, nodeOverrides: [%s]}
                """.formatted(
                name, factor, factor / 2 + 1, factor / 2 + 1, settings.data().partitions(), nodes, overrides);
        return Files.writeString(directory.resolve(name + ".yaml"), text).toString();
    }
}
