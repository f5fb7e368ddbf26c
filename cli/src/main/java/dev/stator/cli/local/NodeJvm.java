package dev.stator.cli.local;

import dev.stator.operator.desired.NodeCollector;
import dev.stator.operator.desired.NodeJavaOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Composes the command line of a node process, which runs in the program's directory. The JVM options here are tuned
 * for a local cluster and come on top of {@link NodeJavaOptions}. {@code STATOR_NODE_JAVA_OPTS} comes last, and wins.
 */
final class NodeJvm {
    private static final String MAIN = "dev.stator.node.NodeMain";

    private static final int DIRECT_MEBIBYTES = 192;

    /** Added for each MiB by which maxValueBytes exceeds 1 MiB. */
    private static final int DIRECT_PER_MEBIBYTE = 17;

    private static final int FEW_NODES_MAX = 16;

    /** Overrides other options where many nodes share the memory and the processors. */
    private static final List<String> AMONG_MANY =
            List.of("-Xms40m", "-XX:-UseTransparentHugePages", "-XX:TieredStopAtLevel=1");

    private NodeJvm() {}

    /** @param nodes the number of the store's nodes */
    static List<String> command(
            Path java, ProgramCopy program, int maxValueBytes, int nodes, List<String> userOptions, Path properties) {
        boolean isAmongMany = nodes > FEW_NODES_MAX;
        List<String> command = new ArrayList<>();
        command.add(java.toString());
        command.addAll(memory(maxValueBytes));
        command.addAll(List.of(
                "-Xms80m", // three idle nodes fit in a GiB
                "-Xss512k",
                "-Xshare:auto",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow"));
        command.addAll((isAmongMany ? NodeCollector.LOCAL_AMONG_MANY : NodeCollector.LOCAL).options(userOptions));
        command.addAll(NodeJavaOptions.COMMON);
        command.addAll(program.javaOptions(program.nodeJars(), "node.jsa"));
        if (isAmongMany) {
            command.addAll(AMONG_MANY);
        }
        command.addAll(userOptions);
        command.add(MAIN);
        command.add(properties.toString());
        return command;
    }

    /**
     * Limits the arenas of glibc's malloc, unless the user has. The default is eight for each core of the machine, and
     * each keeps memory that RocksDB has freed. The node's image sets the same limit.
     */
    static void limitMallocArenas(Map<String, String> environment) {
        environment.putIfAbsent("MALLOC_ARENA_MAX", "4");
    }

    /**
     * RocksDB parses the fractions among its options in the locale of the process, so a decimal comma would make them
     * 0 (facebook/rocksdb#13841). {@code LC_ALL} would override the setting, so it becomes {@code LANG}.
     */
    static void useDecimalPoint(Map<String, String> environment) {
        String all = environment.remove("LC_ALL");
        if (all != null && !all.isEmpty()) {
            environment.keySet().removeIf(name -> name.startsWith("LC_"));
            environment.put("LANG", all);
        }
        environment.put("LC_NUMERIC", "C");
    }

    /** Memory grows with maxValueBytes: a node must hold several of its largest values at a time. */
    static List<String> memory(int maxValueBytes) {
        int more = NodeJavaOptions.mebibytesMore(maxValueBytes);
        return List.of(
                "-Xmx" + NodeJavaOptions.heapMebibytes(maxValueBytes) + "m",
                "-XX:MaxDirectMemorySize=" + (DIRECT_MEBIBYTES + DIRECT_PER_MEBIBYTE * more) + "m");
    }
}
