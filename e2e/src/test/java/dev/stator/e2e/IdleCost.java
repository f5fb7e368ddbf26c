package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Measures and bounds what the nodes of a store cost from this object's creation on, from Linux's {@code /proc}. */
final class IdleCost {
    private static final double CORE_PERCENT_MAX = 2;
    private static final long MEBIBYTES_MAX = 256;

    private final Cluster cluster;
    private final long begunNanos = System.nanoTime();
    private final long cpuNanosBefore;

    IdleCost(Cluster cluster) {
        this.cluster = cluster;
        this.cpuNanosBefore = cpuNanos(cluster);
    }

    private static long cpuNanos(Cluster cluster) {
        long cpuNanos = 0;
        for (Cluster.Node node : cluster.nodes()) {
            cpuNanos += ProcessHandle.of(node.pid())
                    .flatMap(process -> process.info().totalCpuDuration())
                    .orElseThrow()
                    .toNanos();
        }
        return cpuNanos;
    }

    void assertIsLow() throws IOException {
        long cpuNanos = cpuNanos(cluster) - cpuNanosBefore;
        int nodes = cluster.nodes().size();
        double nanos = (double) nodes * (System.nanoTime() - begunNanos);
        long kibibytes = 0;
        long accepted = 0;
        for (Cluster.Node node : cluster.nodes()) {
            kibibytes += number(proc(node, "status"), "VmRSS:");
            accepted += accepted(node);
        }
        double corePercent = 100 * cpuNanos / nanos;
        long mebibytes = kibibytes / 1024 / nodes;
        System.out.printf(
                "idle nodes=%d: per node %.2f %% of a core, %d MiB, %.1f connections%n",
                nodes, corePercent, mebibytes, 2.0 * accepted / nodes);
        assertThat(corePercent).as("percent of a core per node").isLessThan(CORE_PERCENT_MAX);
        assertThat(mebibytes).as("resident MiB per node").isBetween(1L, MEBIBYTES_MAX);
        assertThat(accepted).as("connections between nodes").isGreaterThanOrEqualTo(2L * nodes);
    }

    /** Counts the established connections of the node's internode port. Another node has the other end of each. */
    private static long accepted(Cluster.Node node) throws IOException {
        long port = number(Path.of(node.data()).resolveSibling("node.properties"), "internode.port");
        String established = " *\\d+: \\w+:%04X \\w+:\\w+ 01 .*".formatted(port);
        return Stream.concat(lines(proc(node, "net/tcp")), lines(proc(node, "net/tcp6")))
                .filter(line -> line.matches(established))
                .count();
    }

    private static Path proc(Cluster.Node node, String file) {
        return Path.of("/proc", Long.toString(node.pid()), file);
    }

    private static long number(Path file, String name) throws IOException {
        return lines(file)
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static Stream<String> lines(Path file) throws IOException {
        try {
            return Files.readAllLines(file).stream();
        } catch (NoSuchFileException e) { // the host has no IPv6
            return Stream.empty();
        }
    }
}
