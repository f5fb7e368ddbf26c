package dev.stator.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.prometheus.client.CollectorRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class GcPausesTest {
    private static final String COUNT = "stator_gc_pause_seconds_count";
    private static final String LONGEST = "stator_gc_pause_max_seconds";

    private final Logger logger = (Logger) LoggerFactory.getLogger(GcPauses.class);
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private final CollectorRegistry registry = new CollectorRegistry();
    private long nowNanos = -7;
    private final GcPauses pauses = new GcPauses(() -> nowNanos).register(registry);

    @BeforeEach
    void listen() {
        logged.start();
        logger.addAppender(logged);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(logged);
    }

    @Test
    void pausesAreCountedByTheirLength() {
        pause(50);
        pause(51);

        assertThat(registry.getSampleValue(COUNT)).isEqualTo(2);
        assertThat(registry.getSampleValue(
                        "stator_gc_pause_seconds_bucket", new String[] {"le"}, new String[] {"0.05"}))
                .isEqualTo(1);
    }

    @Test
    void longestPauseIsShownForOneToTwoMinutes() {
        pass(59);
        pause(80);
        pass(1);
        pause(30);

        pass(59);
        assertThat(registry.getSampleValue(LONGEST)).isEqualTo(0.08);
        pass(1);
        assertThat(registry.getSampleValue(LONGEST)).isEqualTo(0.03);
        pause(40);
        pass(120);
        assertThat(registry.getSampleValue(LONGEST)).isZero();
    }

    @Test
    void longPausesAreLoggedWithTheirCauseOnceInTenSeconds() {
        pause(200);
        pause(201);
        pass(9);
        pause(300);
        pass(1);
        pause(400);

        List<String> lines =
                logged.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        assertThat(lines).hasSize(2);
        assertThat(lines.get(0))
                .endsWith("millis=201 collector=\"Copy\" cause=\"Allocation Failure\" warningsOmitted=0");
        assertThat(lines.get(1)).contains("millis=400", "warningsOmitted=1");
    }

    @Test
    void concurrentCyclesAreNoPauses() {
        assertThat(List.of("ZGC Cycles", "ZGC Minor Cycles", "ZGC Major Cycles", "Shenandoah Cycles"))
                .noneMatch(GcPauses::reportsPauses);
        assertThat(List.of("ZGC Pauses", "ZGC Minor Pauses", "G1 Concurrent GC", "G1 Old Generation", "PS Scavenge"))
                .allMatch(GcPauses::reportsPauses);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Serial", "Parallel", "G1", "Z"})
    void everyCollectorReportsItsPauses(String collector) throws Exception {
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+Use" + collector + "GC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OneCollection.class.getName())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(java.waitFor(60, TimeUnit.SECONDS))
                    .as("a pause is counted")
                    .isTrue();
            String output = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(java.exitValue()).as(output).isZero();
        } finally {
            java.destroyForcibly();
        }
    }

    /** A process that collects its garbage, and ends when a pause is counted. */
    static final class OneCollection {
        private OneCollection() {}

        public static void main(String[] args) {
            CollectorRegistry registry = new CollectorRegistry();
            GcPauses.ofThisProcess().register(registry);
            System.gc();
            while (registry.getSampleValue(COUNT) == 0) {
                Thread.onSpinWait();
            }
        }
    }

    private void pause(long millis) {
        pauses.record(millis, "Copy", "Allocation Failure");
    }

    private void pass(long seconds) {
        nowNanos += TimeUnit.SECONDS.toNanos(seconds);
    }
}
