package dev.stator.cli.local;

import dev.stator.operator.desired.NodeJavaOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The environment of a start, read once.
 *
 * @param java path of the {@code java} program
 * @param classPath jars and directories of the running program
 * @param environment environment variables, with JVM options and configuration keys of nodes
 */
public record StartOptions(Path java, List<Path> classPath, Map<String, String> environment, int cores) {
    static final String NODE_JAVA_OPTS = "STATOR_NODE_JAVA_OPTS";

    /** Adds JVM options to the supervisor. */
    public static final String SUPERVISOR_JAVA_OPTS = "STATOR_SUPERVISOR_JAVA_OPTS";

    /**
     * Maps environment variables to configuration keys that every node gets: its share of the disk and memory that all
     * nodes use together, and intervals that tests shorten.
     */
    private static final Map<String, String> NODE_KEYS = new TreeMap<>(Map.of(
            "STATOR_DISK_CAPACITY_BYTES", "diskCapacityBytes",
            "STATOR_SWEEP_MILLIS", "sweepMillis",
            "STATOR_TOMBSTONE_MILLIS", "tombstoneMillis",
            "STATOR_WRITE_BUFFER_BYTES", "writeBufferBytes"));

    public StartOptions {
        classPath = List.copyOf(classPath);
        environment = Map.copyOf(environment);
    }

    /** Splits the value of a variable into JVM options; empty where it is not set. */
    public List<String> javaOptions(String variable) {
        return NodeJavaOptions.split(environment.getOrDefault(variable, ""));
    }

    /** Returns the configuration keys that environment variables set. */
    Map<String, Long> nodeKeys() throws Failure {
        Map<String, Long> keys = new TreeMap<>();
        for (Map.Entry<String, String> known : NODE_KEYS.entrySet()) {
            String said = environment.getOrDefault(known.getKey(), "").strip();
            if (!said.matches("[0-9]{0,18}")) {
                throw new Failure(known.getKey() + " must be a whole number, not '" + said + "'");
            }
            if (!said.isEmpty()) {
                keys.put(known.getValue(), Long.parseLong(said));
            }
        }
        return keys;
    }

    /**
     * Copies this program into the cluster's directory, where a rebuild does not change it.
     *
     * @param archive file name of the archive of loaded classes for this process
     */
    public Copied copiedInto(ClusterDirectory cluster, String archive) throws Failure {
        ProgramCopy copy = ProgramCopy.of(classPath, cluster.lib());
        return new Copied(copy.directory(), copy.javaOptions(copy.jars(), archive));
    }

    /** The directory in which a copied program runs, and its JVM options. */
    public record Copied(Path directory, List<String> javaOptions) {}
}
