package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.StatorClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Requests succeed during a rolling upgrade of the last release. Some users have the Java client with its default
 * settings, and one sends each request once over plain HTTP.
 */
@Tag("long")
@Tag("alone")
class UpgradeAvailabilityIT {
    /** One node is no owner of a key, so it forwards requests and keeps hints. */
    private static final int NODES = 4;

    private static final int OPERATIONS_PER_STEP = 400;
    private static final int SINGLE_ATTEMPTS_MIN = 2_000;

    private final List<String> failedAttempts = new ArrayList<>();
    private int attempts;

    @Test
    void rollingUpgradeFailsAtMostOneRequestInAThousand(@TempDir Path directory) throws Exception {
        Tally tally = new Tally();
        try (MixedStore store = new MixedStore(Release.LAST, directory, NODES);
                StatorClient client = store.cluster().client();
                Crowd crowd = new Crowd(client, new SplittableRandom(1))) {
            PlainHttp http = new PlainHttp(store.cluster());

            crowd.start(tally);
            tally.awaitSuccesses(OPERATIONS_PER_STEP);
            for (int node = 0; node < NODES; node++) {
                upgradeBesideSingleAttempts(store, node, http, tally);
            }
            crowd.stop();

            System.out.println(tally + "; " + attempts + " single attempts, " + failedAttempts.size() + " failed");
            assertThat(tally.failedPerThousand()).as("%s", tally.notDone()).isLessThanOrEqualTo(1.0);
            assertThat(tally.late()).isEmpty();
            assertThat(failedAttempts).hasSizeLessThanOrEqualTo(attempts / 1000);
            assertThat(crowd.violations()).isEmpty();
            store.cluster().awaitFullReplication();
            assertThat(crowd.atLastEverywhere(store.cluster())).isEmpty();
        }
    }

    /** The single attempts go to the other nodes in turn, as a Service sends them while a pod is replaced. */
    private void upgradeBesideSingleAttempts(MixedStore store, int away, PlainHttp http, Tally tally) throws Exception {
        FutureTask<Boolean> upgrade = new FutureTask<>(() -> {
            store.cluster().stop(away);
            tally.awaitSuccesses(OPERATIONS_PER_STEP);
            store.startUpgraded(away);
            tally.awaitSuccesses(OPERATIONS_PER_STEP);
            return true;
        });
        new Thread(upgrade, "upgrade").start();
        for (int i = 0; !upgrade.isDone() || attempts < SINGLE_ATTEMPTS_MIN * (away + 1) / NODES; i++) {
            String key = "once-" + attempts;
            int writer = (away + 1 + i % (NODES - 1)) % NODES;
            int reader = (away + 1 + (i + 1) % (NODES - 1)) % NODES;
            count("put " + key, http.put(writer, key, key));
            count("get " + key, http.get(reader, key));
            Thread.sleep(10);
        }
        upgrade.get();
    }

    private void count(String request, PlainHttp.Answer answer) {
        attempts++;
        if (answer.status() / 100 != 2) {
            failedAttempts.add(request + ": " + answer);
        }
    }
}
