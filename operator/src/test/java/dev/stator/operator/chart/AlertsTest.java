package dev.stator.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evaluates the chart's alerts on the series of {@code alerts.yaml} with Prometheus' own {@code promtool}. */
@Tag("ci")
class AlertsTest {
    private static final Path RULES = Path.of("../charts/stator/monitoring/rules.yaml");

    @TempDir
    private Path directory;

    @Test
    void alertsNameTheStoreInTroubleAndNoOther() throws IOException, InterruptedException {
        assumeThat(onPath("promtool"))
                .as("no promtool on the PATH: the alerts are not evaluated")
                .isTrue();
        Files.copy(RULES, directory.resolve("rules.yaml"));
        try (InputStream series = Objects.requireNonNull(AlertsTest.class.getResourceAsStream("/alerts.yaml"))) {
            Files.copy(series, directory.resolve("alerts.yaml"));
        }

        Process promtool = new ProcessBuilder("promtool", "test", "rules", "alerts.yaml")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String told = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(promtool.waitFor()).as(told).isZero();
    }

    private static boolean onPath(String program) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
