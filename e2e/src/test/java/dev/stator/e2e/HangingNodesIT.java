package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Two of four real nodes are away, and clients that do not retry use the others (PROTOCOL rules 8 and 48). */
@Tag("long")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HangingNodesIT {
    private static final int KEYS = 60;

    private interface Request {
        PlainHttp.Answer send(int number) throws InterruptedException;
    }

    private final ExecutorService threads = Executors.newFixedThreadPool(KEYS);
    private Cluster cluster;
    private PlainHttp http;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = Cluster.upWithNodes(4, directory);
        http = new PlainHttp(cluster);
        for (int round = 0; round < 10; round++) { // the first requests of a JVM are slow
            statuses(i -> http.put(i % 4, "first" + i, "milk"));
        }
    }

    @AfterEach
    void recover() throws IOException {
        cluster.signal(0, "CONT");
        cluster.awaitConnections();
        cluster.awaitFullReplication();
    }

    @AfterAll
    void stop() {
        threads.shutdownNow();
        cluster.close();
    }

    @Test
    void putIsAcceptedWhileOneNodeIsStoppedAndOneHangs() throws Exception {
        cluster.stop(1);
        cluster.signal(0, "STOP");

        List<Integer> puts = statuses(i -> http.put(3, "stopped" + i, "milk"));

        cluster.signal(0, "CONT");
        cluster.start(1);
        assertThat(puts).containsOnly(204);
    }

    @Test
    void putIsAcceptedWhileTwoNodesHangAndADeleteAfterTheirReturnDeletes() throws Exception {
        cluster.signal(0, "STOP");
        cluster.signal(1, "STOP");
        List<Integer> early = statuses(i -> http.put(3, "early" + i, "milk"));
        List<Integer> late = statuses(i -> http.put(2, "late" + i, "milk"));

        cluster.signal(0, "CONT");
        cluster.signal(1, "CONT");
        List<Integer> deletes = statuses(i -> http.delete(i % 2, "late" + i));
        recover();

        assertThat(early).containsOnly(204);
        assertThat(late).containsOnly(204);
        assertThat(deletes).containsOnly(204);
        assertThat(statuses(i -> http.get(2, "late" + i))).containsOnly(404);
    }

    private List<Integer> statuses(Request request) throws Exception {
        List<Callable<Integer>> all = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            int number = i;
            all.add(() -> request.send(number).status());
        }
        List<Integer> statuses = new ArrayList<>();
        for (Future<Integer> status : threads.invokeAll(all)) {
            statuses.add(status.get());
        }
        return statuses;
    }
}
