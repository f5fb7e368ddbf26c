package dev.stator.cli.local;

import dev.stator.ring.link.LinksDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a local cluster.
 *
 * <pre>
 * cluster.json      the nodes and their addresses, for users and programs ({@link ClusterFile})
 * store.json        the last manifest of the cluster
 * ports.json        clusterId and the ports of each node, kept for the next start
 * place.json        the real path of this directory at its last start ({@link Relocation})
 * ring.bin          the ring published last
 * supervisor.json   how to reach the supervisor, while there is one; supervisor.lock is held by it
 * tls/              two authorities and what they signed; links.json and rebalance.properties, which running nodes read
 * linked.json       the directories of linked stores ({@link LocalLinks})
 * nodes/NAME/       node.properties and data/
 * logs/             one per node, and supervisor.log
 * lib/              the program that the nodes run, copied so that a rebuild does not touch it
 * </pre>
 */
public record ClusterDirectory(Path root) {
    private static final String PARENT = ".stator";

    /** The usual place of a store's local cluster. */
    public static ClusterDirectory ofStore(Path workingDirectory, String store) {
        return new ClusterDirectory(workingDirectory.resolve(PARENT).resolve(store));
    }

    /**
     * The one cluster below the working directory.
     *
     * @throws Failure if there is none, or more than one
     */
    public static ClusterDirectory find(Path workingDirectory) throws Failure {
        List<ClusterDirectory> clusters = all(workingDirectory);
        if (clusters.isEmpty()) {
            throw new Failure("there is no cluster in " + workingDirectory.resolve(PARENT)
                    + "; start one with 'stator up', or name its --data DIR");
        }
        if (clusters.size() > 1) {
            throw new Failure("there are several clusters, name one with --data: "
                    + clusters.stream().map(one -> one.root().toString()).collect(Collectors.joining(", ")));
        }
        return clusters.get(0);
    }

    /**
     * The usual place of a store if its cluster or none exists, else the only cluster.
     *
     * @throws Failure if there are several others
     */
    public static ClusterDirectory presentOr(Path workingDirectory, String store) throws Failure {
        ClusterDirectory own = ofStore(workingDirectory, store);
        return own.exists() || all(workingDirectory).isEmpty() ? own : find(workingDirectory);
    }

    private static List<ClusterDirectory> all(Path workingDirectory) throws Failure {
        Path parent = workingDirectory.resolve(PARENT);
        try (Stream<Path> children = Files.isDirectory(parent) ? Files.list(parent) : Stream.empty()) {
            return children.sorted()
                    .map(ClusterDirectory::new)
                    .filter(ClusterDirectory::exists)
                    .toList();
        } catch (IOException e) {
            throw Failure.of("cannot look for clusters in " + parent, e);
        }
    }

    /** Returns whether a cluster was started here. */
    private boolean exists() {
        return Files.exists(clusterFile()) || Files.exists(storeFile());
    }

    /** Returns a command about this cluster, as a user types it. */
    public String command(String verb) {
        return "'stator " + verb + " --data " + root + "'";
    }

    /** Returns the absolute path without symbolic links, as far as it exists. */
    public Path realPath() {
        try {
            return root.toFile().getCanonicalFile().toPath();
        } catch (IOException e) {
            return root.toAbsolutePath().normalize(); // the first use of a file reports what is wrong
        }
    }

    boolean isSameAs(ClusterDirectory other) {
        return realPath().equals(other.realPath());
    }

    public Path clusterFile() {
        return root.resolve("cluster.json");
    }

    Path storeFile() {
        return root.resolve("store.json");
    }

    Path portsFile() {
        return root.resolve("ports.json");
    }

    Path placeFile() {
        return root.resolve("place.json");
    }

    Path ringFile() {
        return root.resolve("ring.bin");
    }

    Path supervisorFile() {
        return root.resolve("supervisor.json");
    }

    Path supervisorLock() {
        return root.resolve("supervisor.lock");
    }

    Path tls() {
        return root.resolve("tls");
    }

    Path linksFile() {
        return tls().resolve(LinksDocument.FILE_NAME);
    }

    Path linkedFile() {
        return root.resolve("linked.json");
    }

    Path lib() {
        return root.resolve("lib");
    }

    Path node(String name) {
        return root.resolve("nodes").resolve(name);
    }

    Path nodeConfig(String name) {
        return node(name).resolve("node.properties");
    }

    Path nodeData(String name) {
        return node(name).resolve("data");
    }

    /** The data of a node before {@code stator start --wipe}. */
    Path wipedData(String name) {
        return node(name).resolve("data.wiped");
    }

    /** Returns whether a node was wiped, and the ring has not been at rest with its new disk since. */
    boolean isRefilling(String name) {
        return Files.exists(wipedData(name));
    }

    Path nodeLog(String name) {
        return logs().resolve(name + ".log");
    }

    Path logs() {
        return root.resolve("logs");
    }

    public Path supervisorLog() {
        return logs().resolve("supervisor.log");
    }
}
