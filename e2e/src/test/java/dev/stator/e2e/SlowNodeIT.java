package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.client.StatorClient;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * FAILURES 12 with real processes: all messages between one node and the others take 200 ms longer. Once the other
 * nodes have noticed and told their clients, operations take at most twice as long as before. The test prints the
 * latency.
 */
@Tag("long")
@Tag("alone")
class SlowNodeIT {
    private static final int SLOW_NODE = 1;
    private static final int SLOW_MILLIS = 200;
    private static final int OPERATIONS = 600;
    private static final double P99_RATIO_MAX = 2;
    private static final int BACK_SECONDS_MAX = 60; // 30 on an idle machine
    private static final long LATE_NANOS = 7_000_000_000L;

    @TempDir
    private Path directory;

    @Test
    void slowNodeIsReportedAsSlowAndAvoidedAndNoRequestFails() throws Exception {
        Tally before = new Tally(LATE_NANOS);
        Tally unnoticed = new Tally(LATE_NANOS);
        List<Tally> noticed = new ArrayList<>();
        Tally after = new Tally(LATE_NANOS);
        List<String> atLast;
        try (Cluster cluster = Cluster.up(directory, Cluster.FIVE);
                Wires wires = Wires.before(cluster);
                StatorClient client = cluster.client();
                Crowd crowd = new Crowd(client, new SplittableRandom(12))) {
            assumeThat(wires.areThere()).as(Wires.WHY_NONE).isTrue();
            work(crowd, new Tally(LATE_NANOS)); // warms up code and connections
            work(crowd, before);

            wires.slow(SLOW_NODE, SLOW_MILLIS);
            long begun = System.nanoTime();
            crowd.startAtFullPace(unnoticed);
            Eventually.within(60, "all other nodes report the node as slow")
                    .pollInterval(Duration.ofMillis(300))
                    .until(() -> reportedStates(cluster).equals(List.of("slow and alive")));
            crowd.stop();
            System.out.println("all nodes report the slow node after " + secondsSince(begun) + " s");
            Tally last;
            do {
                last = new Tally(LATE_NANOS);
                noticed.add(last);
                work(crowd, last);
            } while (last.p99Millis() > P99_RATIO_MAX * before.p99Millis() && secondsSince(begun) < BACK_SECONDS_MAX);
            System.out.println("latency was last measured after " + secondsSince(begun) + " s");

            wires.slow(SLOW_NODE, 0);
            work(crowd, after); // the node counts as slow until its probation ends
            cluster.awaitFullReplication(60);
            atLast = crowd.violations();
            try (StatorClient slow = cluster.clientOf(cluster.node(SLOW_NODE))) {
                atLast.addAll(crowd.atLast(Map.of("the slow node", slow)));
            }
        } finally {
            System.out.println("before: " + described(before) + "\nslow: " + described(unnoticed) + "\nreported: "
                    + noticed.stream().map(SlowNodeIT::described).toList() + "\nafter: " + described(after));
        }

        assertThat(atLast).isEmpty();
        assertThat(noticed.getLast().p99Millis())
                .as("last p99 in ms with the slow node")
                .isLessThanOrEqualTo(P99_RATIO_MAX * before.p99Millis());
        List<Tally> all = new ArrayList<>(noticed);
        all.addAll(List.of(before, unnoticed, after));
        for (Tally tally : all) {
            assertThat(tally.notDone()).isEmpty();
            assertThat(tally.late()).isEmpty();
        }
    }

    private static String described(Tally tally) {
        return String.format("p99 %.1f ms; %s", tally.p99Millis(), tally);
    }

    private static long secondsSince(long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos);
    }

    private static void work(Crowd crowd, Tally tally) throws Exception {
        crowd.startAtFullPace(tally);
        Eventually.within(60, OPERATIONS + " operations")
                .pollInterval(Duration.ofMillis(50))
                .until(() -> tally.operations() >= OPERATIONS);
        crowd.stop();
    }

    /** Returns the states that the other nodes report for the slow node, without repetition. */
    private static List<String> reportedStates(Cluster cluster) throws IOException {
        List<String> reportedStates = new ArrayList<>();
        for (int node = 0; node < cluster.nodes().size(); node++) {
            for (JsonNode member : cluster.statusOf(node).path("members")) {
                if (node != SLOW_NODE
                        && member.path("name")
                                .asText()
                                .equals(cluster.node(SLOW_NODE).name())) {
                    boolean isSlow = member.path("slow").asBoolean();
                    reportedStates.add((isSlow ? "slow and " : "")
                            + member.path("liveness").asText().toLowerCase(Locale.ROOT));
                }
            }
        }
        return reportedStates.stream().distinct().toList();
    }
}
