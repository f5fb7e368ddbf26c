package dev.stator.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Bounds the {@link IdleCost} of large and small stores. {@code -Didle.rest.seconds} leaves out the first minutes, in
 * which the JVMs compile.
 */
@Tag("long")
@Tag("alone")
@EnabledOnOs(OS.LINUX)
class IdleCostIT {
    private static final Duration REST = Duration.ofSeconds(Long.getLong("idle.rest.seconds", 300));
    private static final Duration MEASURED = Duration.ofSeconds(90);
    private static final int START_SECONDS_MAX = 900;

    private final List<Cluster> clusters = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        clusters.forEach(Cluster::close);
    }

    /** Both stores are measured at the same time, since the speed of a machine changes. */
    @ParameterizedTest
    @CsvSource({"60, 6", "12, 3"})
    void storesStartAndComeToRest(int many, int few) throws IOException, InterruptedException {
        Cluster large = up(many);
        Cluster small = up(few);
        Thread.sleep(REST.toMillis());

        IdleCost ofLarge = new IdleCost(large);
        IdleCost ofSmall = new IdleCost(small);
        Thread.sleep(MEASURED.toMillis());

        ofLarge.assertIsLow();
        ofSmall.assertIsLow();
    }

    private Cluster up(int nodes) throws IOException {
        long begun = System.nanoTime();
        Cluster cluster = Cluster.upWithNodes(nodes, Files.createDirectory(directory.resolve("nodes-" + nodes)));
        clusters.add(cluster);
        System.out.printf("idle nodes=%d: up in %.0f s%n", nodes, (System.nanoTime() - begun) / 1e9);
        cluster.awaitFullReplication(START_SECONDS_MAX);
        return cluster;
    }
}
