package dev.stator.e2e.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.e2e.large.Interval;
import java.util.List;
import org.junit.jupiter.api.Test;

class TailTest {
    @Test
    void requestsThatWaitedTogetherAreOneStall() {
        assertThat(Tail.stalls(List.of(new Interval(70, 80), new Interval(20, 45), new Interval(10, 30))))
                .containsExactly(
                        new Tail.Stall(new Interval(10, 45), 2, 25), new Tail.Stall(new Interval(70, 80), 1, 10));
    }

    @Test
    void eventsOfSeveralNodesCountOnceAndOnlyWithinTheTurn() {
        Tail tail = new Tail(
                new Interval(100, 200),
                List.of(new Interval(115, 125), new Interval(150, 160)),
                List.of(flush(1, 10, 20), flush(1, 90, 110), flush(2, 105, 120)));

        assertThat(tail.shareOfTurn(Event.Kind.FLUSH)).isEqualTo(0.2);
        assertThat(tail.shareOfRequests(Event.Kind.FLUSH)).isEqualTo(0.5);
        assertThat(tail.shareOfRequests(Event.Kind.PAUSE)).isZero();
    }

    @Test
    void jobsOfRocksDbLastFromTheirStartToTheirEnd() {
        String line = "2026/01/31-10:00:00.1 77 EVENT_LOG_v1 {\"time_micros\": %d, \"job\": %d, \"event\": \"%s\"}";

        List<Event> jobs = EventLogs.jobs(
                2,
                List.of(
                        line.formatted(5, 3, "flush_finished"),
                        line.formatted(10, 4, "compaction_started"),
                        line.formatted(11, 5, "flush_started"),
                        line.formatted(12, 5, "table_file_creation"),
                        line.formatted(13, 5, "flush_finished"),
                        line.formatted(14, 6, "flush_started"),
                        line.formatted(19, 4, "compaction_finished")));

        assertThat(jobs).containsExactly(flush(2, 11, 13), new Event(Event.Kind.COMPACTION, 2, new Interval(10, 19)));
    }

    @Test
    void pauseEndsAtTheTimeOfItsLine() {
        String line = "[2000ms] Safepoint \"G1CollectForAllocation\", Time since last: 9 ns, Total: 7000000 ns";

        assertThat(EventLogs.pauses(1, List.of(line)))
                .containsExactly(new Event(Event.Kind.PAUSE, 1, new Interval(1_993_000, 2_000_000)));
    }

    private static Event flush(int node, long begin, long end) {
        return new Event(Event.Kind.FLUSH, node, new Interval(begin, end));
    }
}
