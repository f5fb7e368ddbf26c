package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.stator.client.StatorClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * FAILURES 84 with real processes: one of five nodes has a wall clock a day ahead, one a day behind, one runs a tenth
 * too fast, and one stands still. Meanwhile users write, and the other nodes keep hints for the fifth node, which is
 * down.
 */
@Tag("ci")
class WrongClockIT {
    private static final long LATE_NANOS = 7_000_000_000L;
    private static final int AWAY = 4;
    private static final int ROUNDS_MAX = 10;

    @TempDir
    private Path directory;

    @Test
    void wrongWallClocksFailNoOperationAndLoseNoWritesOrHints() throws Exception {
        List<String> names = List.of("cart-std-0", "cart-std-1", "cart-std-2", "cart-std-3");
        Optional<Faults> found = Faults.in(directory, names);
        assumeThat(found).as(Faults.WHY_NONE).isPresent();
        Faults faults = found.get();
        Tally right = new Tally(LATE_NANOS);
        Tally wrong = new Tally(LATE_NANOS);
        try (Cluster cluster = Cluster.upWith(faults.variables(), directory, Cluster.FIVE);
                StatorClient client = cluster.client();
                Crowd crowd = new Crowd(client, new SplittableRandom(84))) {
            List<Cluster.Node> before = cluster.nodes().subList(0, AWAY);
            cluster.stator("stop", cluster.node(AWAY).name()).orFail();
            double hints = 0;
            for (int round = 0; hints == 0 && round < ROUNDS_MAX; round++) {
                work(crowd, right);
                hints = hints(cluster);
            }

            faults.wallClockIsAhead(names.get(0), Duration.ofDays(1));
            faults.wallClockIsAhead(names.get(1), Duration.ofDays(-1));
            faults.wallClockDrifts(names.get(2), 0.1);
            faults.wallClockDrifts(names.get(3), -1);
            work(crowd, wrong);
            assertThat(cluster.bash("curl -sS -D - -o /dev/null "
                                    + before.get(0).admin() + "/healthz")
                            .out())
                    .as("response of a node with a wrong clock")
                    .contains(tomorrow());
            assertThat(hints).isPositive();
            assertThat(hints(cluster)).as("hints with wrong clocks").isGreaterThanOrEqualTo(hints);
            cluster.stator("start", cluster.node(AWAY).name()).orFail();
            work(crowd, wrong);
            for (String name : names) {
                faults.wallClockIsAhead(name, Duration.ZERO);
                faults.wallClockDrifts(name, 0);
            }
            work(crowd, right);

            System.out.println("right clocks: " + right + "\nwrong clocks: " + wrong);
            for (Tally tally : List.of(right, wrong)) {
                assertThat(tally.notDone()).isEmpty();
                assertThat(tally.late()).isEmpty();
            }
            cluster.awaitFullReplication(60);
            assertThat(cluster.nodes().subList(0, AWAY))
                    .as("no node has restarted")
                    .isEqualTo(before);
            assertThat(crowd.violations()).isEmpty();
            assertThat(crowd.atLastEverywhere(cluster)).isEmpty();
        }
    }

    private static double hints(Cluster cluster) {
        double all = 0;
        for (int node = 0; node < AWAY; node++) {
            all += cluster.metric(node, "stator_hints");
        }
        return all;
    }

    private static String tomorrow() {
        return LocalDate.now(ZoneOffset.UTC)
                .plusDays(1)
                .format(DateTimeFormatter.ofPattern("dd MMM yyyy", Locale.ENGLISH));
    }

    private static void work(Crowd crowd, Tally tally) throws Exception {
        crowd.start(tally);
        Nemesis.pause(2_000);
        crowd.stop();
    }
}
