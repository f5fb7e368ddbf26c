package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures and bounds what a node at rest costs, from Linux's {@code /proc}. The bounds are on CPU time and memory,
 * which other load on the machine changes little. {@code -Didle.rest.seconds} leaves out the first minutes, in which
 * the JVMs compile.
 */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class IdleCostIT {
    private static final Duration REST = Duration.ofSeconds(Long.getLong("idle.rest.seconds", 300));
    private static final Duration MEASURED = Duration.ofSeconds(90);
    private static final int START_SECONDS_MAX = 900;
    private static final double CORE_PERCENT_MAX = 2;
    private static final long MEBIBYTES_MAX = 256;

    private final List<Cluster> clusters = new ArrayList<>();

    @TempDir
    private Path directory;

    /** The sums over all nodes of a store since their start. */
    private record Usage(long atNanos, long cpuNanos) {}

    @AfterEach
    void stop() {
        clusters.forEach(Cluster::close);
    }

    @Test
    void smallStoreComesToRest() throws IOException {
        Cluster cluster = up(3);

        Eventually.within(240, "ten seconds at rest").untilAsserted(() -> {
            Usage before = usage(cluster);
            pass(Duration.ofSeconds(10));
            assertAtRest(cluster, before);
        });
    }

    /** Both stores are measured at the same time, since the speed of a machine changes. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"60, 6", "12, 3"})
    void storesStartAndComeToRest(int many, int few) throws IOException {
        Cluster large = up(many);
        Cluster small = up(few);
        pass(REST);

        Usage largeBefore = usage(large);
        Usage smallBefore = usage(small);
        pass(MEASURED);

        assertAtRest(large, largeBefore);
        assertAtRest(small, smallBefore);
    }

    private Cluster up(int nodes) throws IOException {
        long begun = System.nanoTime();
        Cluster cluster = Cluster.upWithNodes(nodes, Files.createDirectory(directory.resolve("nodes-" + nodes)));
        clusters.add(cluster);
        System.out.printf("idle nodes=%d: up in %.0f s%n", nodes, (System.nanoTime() - begun) / 1e9);
        cluster.awaitFullReplication(START_SECONDS_MAX);
        return cluster;
    }

    private static void pass(Duration time) {
        Awaitility.await().pollDelay(time).forever().until(() -> true);
    }

    private static Usage usage(Cluster cluster) throws IOException {
        long cpuNanos = 0;
        for (Cluster.Node node : cluster.nodes()) {
            cpuNanos += ProcessHandle.of(node.pid())
                    .flatMap(process -> process.info().totalCpuDuration())
                    .orElseThrow()
                    .toNanos();
        }
        return new Usage(System.nanoTime(), cpuNanos);
    }

    private static void assertAtRest(Cluster cluster, Usage before) throws IOException {
        Usage after = usage(cluster);
        int nodes = cluster.nodes().size();
        double nanos = (double) nodes * (after.atNanos() - before.atNanos());
        long kibibytes = 0;
        long accepted = 0;
        for (Cluster.Node node : cluster.nodes()) {
            kibibytes += number(proc(node, "status"), "VmRSS:");
            accepted += accepted(node);
        }
        double corePercent = 100 * (after.cpuNanos() - before.cpuNanos()) / nanos;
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
