package dev.stator.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class NodeCollectorTest {
    @ParameterizedTest
    @CsvSource({"POD, 1, G1", "LOCAL, 1, G1", "LOCAL_AMONG_MANY, 8, Serial"})
    void collectorDoesNotDependOnTheProcessors(NodeCollector collector, int processors, String name) throws Exception {
        assertThat(start(collector, "-XX:ActiveProcessorCount=" + processors)).contains("Using " + name);
    }

    @ParameterizedTest
    @EnumSource
    void collectorThatTheUserNamesOutOfSightStartsAndWins(NodeCollector collector) throws Exception {
        assertThat(start(collector, "-XX:+UseParallelGC")).contains("Using Parallel");
    }

    @Test
    void userWhoNamesACollectorGetsNoSettingsOfAnother() {
        assertThat(NodeCollector.POD.options(List.of("-Xlog:gc", "-XX:+UseZGC")))
                .isEmpty();
        assertThat(NodeCollector.POD.options(List.of("-XX:-UseSerialGC", "-XX:+UseGCOverheadLimit")))
                .isEqualTo(NodeCollector.POD.options(List.of()));
    }

    /** Starts a JVM, and returns its output. */
    private static String start(NodeCollector collector, String toolOptions) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(collector.options(List.of()));
        command.addAll(List.of("-XX:+IgnoreUnrecognizedVMOptions", "-Xmx64m", "-Xlog:gc", "-version"));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_TOOL_OPTIONS", toolOptions);
        Process java = builder.start();
        String output = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(java.waitFor()).as(output).isZero();
        return output;
    }
}
