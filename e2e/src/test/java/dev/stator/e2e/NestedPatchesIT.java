package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * PROTOCOL rule 41 with real processes: many clients each count up their own member of one nested object, and read it
 * back. Neither their load, nor short pauses of nodes, nor a rolling restart undoes an acknowledged change.
 */
@Tag("long")
@Tag("alone")
class NestedPatchesIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int NODES = 3;
    private static final int CLIENTS = 48;
    private static final int CHANGES_PER_STEP = 300;
    private static final long PAUSE_MILLIS = 400;

    private final AtomicInteger changes = new AtomicInteger();
    private final Queue<String> undone = new ConcurrentLinkedQueue<>();
    private volatile boolean isOver;

    @Test
    void noChangeIsUndoneWhileNoNodeIsDeadOrCutOff(@TempDir Path directory) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try (Cluster cluster = Cluster.upWithNodes(NODES, directory)) {
            PlainHttp http = new PlainHttp(cluster);
            List<Future<?>> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                int client = i;
                clients.add(threads.submit(() -> count(http, client)));
            }

            awaitChanges();
            for (int node = 0; node < NODES; node++) {
                cluster.signal(node, "STOP");
                Thread.sleep(PAUSE_MILLIS);
                cluster.signal(node, "CONT");
                awaitChanges();
                cluster.stop(node);
                awaitChanges();
                cluster.start(node);
                awaitChanges();
            }
            isOver = true;
            for (Future<?> client : clients) {
                client.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(undone).as("of %d changes", changes.get()).isEmpty();
    }

    private void awaitChanges() {
        int until = changes.get() + CHANGES_PER_STEP;
        Eventually.await("further changes").until(() -> changes.get() >= until);
    }

    /** Returns the last count. */
    private int count(PlainHttp http, int client) throws InterruptedException, IOException {
        SplittableRandom random = new SplittableRandom(client);
        String member = "c" + client;
        int count = 0;
        while (!isOver) {
            count++;
            String patch = "{\"counts\":{\"" + member + "\":" + count + "}}";
            PlainHttp.Answer answer;
            do {
                answer = http.patch(random.nextInt(NODES), "counts", member + "-" + count, patch);
            } while (answer.asksForRetry());
            assertThat(answer.status()).as(answer.body()).isEqualTo(204);
            do {
                answer = http.get(random.nextInt(NODES), "counts");
            } while (answer.asksForRetry());
            int shown = JSON.readTree(answer.body()).path("counts").path(member).asInt();
            if (shown != count) {
                undone.add(member + " is " + shown + " after " + count);
            }
            changes.incrementAndGet();
        }
        return count;
    }
}
