package dev.stator.e2e.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.stator.e2e.large.Generator;
import dev.stator.e2e.large.Pace;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class DecisionsTest {
    @Test
    void warmUpIsNotFlatBeforeEightPeriods() {
        assertThat(WarmUp.isFlat(Collections.nCopies(7, 500.0))).isFalse();
        assertThat(WarmUp.isFlat(Collections.nCopies(8, 500.0))).isTrue();
    }

    @Test
    void warmUpIsNotFlatWhileSmallGainsAddUp() {
        assertThat(WarmUp.isFlat(List.of(500.0, 495.0, 490.0, 485.0, 480.0, 475.0, 470.0, 465.0)))
                .isFalse();
    }

    @Test
    void oneCostlyPeriodDoesNotHideAGain() {
        assertThat(WarmUp.isFlat(List.of(500.0, 500.0, 500.0, 500.0, 450.0, 450.0, 450.0, 900.0)))
                .isFalse();
    }

    @Test
    void warmUpIsNotFlatWhileTheMachineIsDisturbed() {
        assertThat(WarmUp.isFlat(List.of(500.0, 500.0, 500.0, 500.0, 700.0, 800.0, 700.0, 900.0)))
                .isFalse();
    }

    @Test
    void warmUpIsFlatWhenOnlyEarlyPeriodsGain() {
        assertThat(WarmUp.isFlat(List.of(900.0, 505.0, 495.0, 500.0, 510.0, 490.0, 500.0, 495.0, 505.0)))
                .isTrue();
    }

    @Test
    void costOfATurnDoesNotDependOnWhetherTheCompactionRanInIt() {
        Background compaction = new Background(3, 30e6, 1_000);
        Background none = new Background(0, 0, 500);
        Background all = compaction.plus(none);

        Turn writes = turnOfAThousandRequests(compaction).charged(all);
        Turn halfReads = turnOfAThousandRequests(none).charged(all);

        assertThat(writes.cpuMicros()).isCloseTo(1_000 + 2_000, within(1e-6));
        assertThat(halfReads.cpuMicros()).isCloseTo(1_000 + 1_000, within(1e-6));
        assertThat(halfReads.writtenBytesEach()).isCloseTo(1_000 + 10_000, within(1e-6));
    }

    /** The requests themselves take a second of processor time, and write a megabyte. */
    private static Turn turnOfAThousandRequests(Background background) {
        return new Turn(
                new Generator.Answers(1, 1_000, 0, new Histogram(2), List.of(), ""),
                new CpuTimes(1, 1 + background.seconds(), 0, 0, 0),
                0,
                new Turn.Disk(1, (long) (1e6 + background.writtenBytes())),
                background,
                background,
                Optional.empty());
    }

    @Test
    void requestAtAFixedRateIsDueAtItsTimeHoweverLateItIsSent() {
        assertThat(Pace.fixed(3).dueNanos(3_000, Long.MAX_VALUE)).isEqualTo(1_000_000_000_000L);
        assertThat(Pace.inFlight(64).dueNanos(3_000, 17)).isEqualTo(17);
    }

    @Test
    void requestsThatWereDueAndNotSentAreCounted() {
        assertThat(Pace.fixed(100).unsent(150, 2_000_000_000L)).isEqualTo(50);
        assertThat(Pace.fixed(100).unsent(200, 2_000_000_000L)).isZero();
        assertThat(Pace.inFlight(64).unsent(150, 2_000_000_000L)).isZero();
    }

    @Test
    void rateIsANumberOrAShareOfTheHighestRate() {
        assertThat(Rate.parse("600").pace(2_000)).isEqualTo(Pace.fixed(600));
        assertThat(Rate.parse("33%").pace(2_000)).isEqualTo(Pace.fixed(660));
        assertThatThrownBy(() -> Rate.parse("0")).hasMessageContaining("--rate must be");
    }

    @Test
    void statorHasTheGuaranteesOfCassandraByDefault() {
        SystemSpec system = SystemSpec.parse("stator", "1536m");

        assertThat(system.isCassandra()).isFalse();
        assertThat(system.description()).contains("Buffered, LastWriteWins").endsWith(", -Xmx1536m");
    }

    @Test
    void optionsOfASystemMayHaveColonsCommasAndSpaces() {
        SystemSpec system =
                SystemSpec.parse("old:options=-Xlog:gc:gc.log:time,uptime -Da=b,heap=800m,java=/jdk/bin/java", "1g");

        assertThat(system.javaOptions()).containsExactly("-Xmx800m", "-Xlog:gc:gc.log:time,uptime", "-Da=b");
        assertThat(system.javaHome()).isEqualTo(Path.of("/jdk"));
    }

    @Test
    void memoryIsALimitInBytes() {
        assertThat(SystemSpec.parse("a:memory=768m", "1g").memoryBytes()).contains(768L << 20);
        assertThat(SystemSpec.parse("a", "1g").memoryBytes()).isEmpty();
        assertThatThrownBy(() -> SystemSpec.parse("a:memory=2", "1g")).hasMessageContaining("memory must be");
    }

    @Test
    void wrongSystemsAreRefused() {
        assertThatThrownBy(() -> SystemSpec.parse("../a", "1g")).hasMessageContaining("needs a name");
        assertThatThrownBy(() -> SystemSpec.parse("a:heap", "1g")).hasMessageContaining("KEY=VALUE");
        assertThatThrownBy(() -> SystemSpec.parse("a:heap=1g,heap=2g", "1g")).hasMessageContaining("once");
        assertThatThrownBy(() -> SystemSpec.parse("a:durability=No", "1g")).hasMessageContaining("Buffered or Fsync");
        assertThatThrownBy(() -> SystemSpec.parse("cassandra:conflicts=Siblings", "1g"))
                .hasMessageContaining("no setting 'conflicts'");
    }
}
