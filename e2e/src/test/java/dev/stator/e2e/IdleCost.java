package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.e2e.large.Proc;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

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
        long bytes = 0;
        long accepted = 0;
        for (Cluster.Node node : cluster.nodes()) {
            bytes += Proc.usage(node.pid()).orElseThrow().residentBytes();
            accepted += accepted(node);
        }
        double corePercent = 100 * cpuNanos / nanos;
        long mebibytes = (bytes >> 20) / nodes;
        System.out.printf(
                "idle nodes=%d: per node %.2f %% of a core, %d MiB, %.1f connections%n",
                nodes, corePercent, mebibytes, 2.0 * accepted / nodes);
        assertThat(corePercent).as("percent of a core per node").isLessThan(CORE_PERCENT_MAX);
        assertThat(mebibytes).as("resident MiB per node").isBetween(1L, MEBIBYTES_MAX);
        assertThat(accepted).as("connections between nodes").isGreaterThanOrEqualTo(2L * nodes);
    }

    /** Counts the established connections of the node's internode port. Another node has the other end of each. */
    private static long accepted(Cluster.Node node) throws IOException {
        Properties settings = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of(node.data()).resolveSibling("node.properties"))) {
            settings.load(file);
        }
        return Proc.connectionsAt(Integer.parseInt(settings.getProperty("internode.port")));
    }
}
