package dev.stator.node.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoopLatenessTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private long now;
    private final LoopLateness lateness = new LoopLateness(() -> now, channel.eventLoop());

    @BeforeEach
    void freeze() {
        channel.freezeTime();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    @Test
    void loopThatIsNeverLateHasNoLateness() {
        for (int i = 0; i < 10; i++) {
            assertThat(lateness.nanos()).isZero();
            pass(LoopLateness.PERIOD_MILLIS);
            channel.runScheduledPendingTasks();
        }
    }

    @Test
    void suspendedLoopIsLateDuringAndAfterTheSuspension() {
        lateness.nanos();
        pass(LoopLateness.PERIOD_MILLIS + 300);

        assertThat(lateness.nanos()).isEqualTo(300_000_000);
        channel.runScheduledPendingTasks();
        assertThat(lateness.nanos()).isEqualTo(300_000_000);

        pass(LoopLateness.PERIOD_MILLIS + 40);
        assertThat(lateness.nanos()).isEqualTo(340_000_000);
    }

    @Test
    void tickStopsWhenLatenessIsNotRead() {
        lateness.nanos();
        for (int i = 0; i < 100; i++) {
            pass(LoopLateness.PERIOD_MILLIS);
            channel.runScheduledPendingTasks();
        }

        assertThat(channel.runScheduledPendingTasks()).as("no tick is due").isEqualTo(-1);
        pass(60_000);
        assertThat(lateness.nanos()).as("a pause is not lateness").isZero();
    }

    private void pass(long millis) {
        now += TimeUnit.MILLISECONDS.toNanos(millis);
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
    }
}
