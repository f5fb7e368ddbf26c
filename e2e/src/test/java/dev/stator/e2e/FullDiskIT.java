package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.e2e.large.Ballast;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * FAILURES 11, 92, 96, 160 and 162 with real processes: puts fill one disk of five, then all disks are full, and
 * deletes make room again; full owners hide no key; expired values make room by themselves.
 */
@Tag("ci")
@Phases
class FullDiskIT {
    private static final long CAPACITY_BYTES = 256L << 20;
    private static final int VALUE_BYTES = 128 << 10;
    private static final int PUTS_MAX = 800;

    private final Set<Integer> stored = new TreeSet<>();
    private final Set<Integer> absent = new TreeSet<>();
    private int next;

    private Cluster cluster;
    private List<Ballast> ballasts;

    /** Has no patience, which would hide a refusal for lack of space. */
    private StatorClient any;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.upWithDisksOf(CAPACITY_BYTES, directory, Cluster.FIVE);
        ballasts = cluster.nodes().stream()
                .map(node -> new Ballast(Path.of(node.data()), CAPACITY_BYTES))
                .toList();
        any = cluster.client();
    }

    private void makeRoom() throws IOException {
        for (Ballast ballast : ballasts) {
            ballast.remove();
        }
        awaitFullDisksKnown(0);
        cluster.awaitFullReplication();
    }

    @AfterAll
    void stop() {
        any.close();
        cluster.close();
    }

    @Test
    @Order(1)
    void fullOwnersHideNoKey() throws Exception {
        for (int node = 0; node < 3; node++) {
            ballasts.get(node).fillTo(0.97);
        }
        awaitFullDisksKnown(3);
        List<String> names =
                IntStream.range(0, 100).mapToObj(i -> "hidden/" + i).toList();
        for (String name : names) {
            write("put " + name, () -> any.blocking().put(Key.of(name), new byte[100]));
        }

        assertThat(cluster.inProcess("keys").orFail().out().lines()).containsExactlyInAnyOrderElementsOf(names);
        assertThat(cluster.inProcess("delete", "--prefix", "hidden/", "--yes")
                        .orFail()
                        .out())
                .isEqualTo("100 keys deleted\n");
        makeRoom();
        assertThat(cluster.inProcess("keys").orFail().out()).isEmpty();
    }

    @Test
    @Order(2)
    void expiredValuesMakeRoom() throws Exception {
        WriteOptions briefly = WriteOptions.PLAIN.withTtl(Duration.ofSeconds(1));
        for (int i = 0; i < 200; i++) {
            int number = next++;
            write("put " + number, () -> any.blocking().put(key(number), value(number), briefly));
        }

        for (Ballast ballast : ballasts) {
            ballast.fillTo(0.96);
        }

        Eventually.await("deleted values")
                .until(() -> nodes().anyMatch(node -> cluster.metric(node, "stator_expired_deleted_total") > 0));
        Eventually.await("free space")
                .until(() -> nodes().allMatch(node -> cluster.metric(node, "stator_disk_used_ratio") < 0.94));
        putUntil(any, result -> result instanceof WriteResult.Written);
    }

    @Test
    @Order(3)
    void oneFullDiskRefusesNoPut() throws Exception {
        makeRoom();
        try (StatorClient first = cluster.clientOf(cluster.node(0))) {
            ballasts.get(0).fillTo(0.83);
            int putsMax = next + PUTS_MAX;

            while (!cluster.disk(0).equals("full")) {
                assertThat(next).as("puts until the disk is full").isLessThan(putsMax);
                put(10, first);
            }
            put(60, first);
            put(60, any);

            assertThat(cluster.hintedBytes()).as("hints on other nodes").isPositive();
            delete(5, first);
            assertAnswersAreRight(0);
            assertThat(cluster.isReady(0)).isTrue();
        }
    }

    /** The first disk is full already, and the deletes free the values that filled it. */
    @Test
    @Order(4)
    void fullDisksRefuseOnlyPutsUntilDeletesMakeRoom() throws Exception {
        for (Ballast ballast : ballasts.subList(1, ballasts.size())) {
            ballast.fillTo(0.97);
        }

        putUntil(any, FullDiskIT::isRefusedForSpace);
        delete(5, any);
        assertAnswersAreRight(1);
        assertThat(nodes()).as("ready nodes").allMatch(cluster::isReady);

        delete(stored.size() * 3 / 4, any);
        for (int node = 0; node < ballasts.size(); node++) {
            int index = node;
            Eventually.await("free space at node " + node)
                    .until(() -> cluster.disk(index), Set.of("ok", "filling")::contains);
        }
        for (Cluster.Node node : cluster.nodes()) { // each node learns of the others' free space at its own pace
            try (StatorClient client = cluster.clientOf(node)) {
                putUntil(client, result -> result instanceof WriteResult.Written);
            }
        }
        put(20, any);
        cluster.awaitFullReplication();
        for (int node = 0; node < ballasts.size(); node++) {
            assertAnswersAreRight(node);
        }
    }

    private IntStream nodes() {
        return IntStream.range(0, ballasts.size());
    }

    private void awaitFullDisksKnown(int count) {
        for (Cluster.Node node : cluster.nodes()) {
            try (StatorClient client = cluster.clientOf(node)) {
                Eventually.await(count + " full disks in the view of " + node.name())
                        .until(() -> client.blocking().fetch("/v1/ring") instanceof StatorClient.Page ring
                                && ring.answer().text().split("\"full\"", -1).length == count + 1);
            }
        }
    }

    /** Puts new keys until the result is the wanted one. */
    private void putUntil(StatorClient client, Predicate<WriteResult> isWanted) {
        Eventually.await("a put with the wanted result")
                .until(
                        () -> {
                            int number = next++;
                            WriteResult result = client.blocking().put(key(number), value(number));
                            if (result instanceof WriteResult.Written) {
                                stored.add(number);
                            } else if (result instanceof WriteResult.NotApplied) {
                                absent.add(number);
                            }
                            return result;
                        },
                        isWanted);
    }

    private static boolean isRefusedForSpace(WriteResult result) {
        return result instanceof WriteResult.NotApplied not && not.status() == 507;
    }

    /** Repeats a write that a busy machine has failed. A refusal for lack of space fails the test. */
    private static void write(String what, Callable<WriteResult> write) {
        WriteResult result = Eventually.await(what)
                .pollInSameThread()
                .until(write, tried -> tried instanceof WriteResult.Written || isRefusedForSpace(tried));
        assertThat(result).as(what).isInstanceOf(WriteResult.Written.class);
    }

    private void put(int count, StatorClient client) {
        for (int i = 0; i < count; i++) {
            int number = next++;
            write("put " + number, () -> client.blocking().put(key(number), value(number)));
            stored.add(number);
        }
    }

    private void delete(int count, StatorClient client) {
        for (int number : stored.stream().limit(count).toList()) {
            write("delete " + number, () -> client.blocking().delete(key(number), WriteOptions.PLAIN));
            stored.remove(number);
            absent.add(number);
        }
    }

    private void assertAnswersAreRight(int node) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        try (StatorClient client = cluster.patientClientOf(cluster.node(node))) {
            for (int number : stored) {
                ReadResult read = client.blocking().get(key(number));
                List<byte[]> values = ChaosUser.bytesIn(read); // a repeated put may be there twice
                if (values.isEmpty() || !values.stream().allMatch(value -> Arrays.equals(value, value(number)))) {
                    wrong.add(number + " is " + read.getClass().getSimpleName());
                }
            }
            for (int number : absent) {
                ReadResult read = client.blocking().get(key(number));
                if (!(read instanceof ReadResult.NotFound)) {
                    wrong.add(number + " is deleted or refused, but "
                            + read.getClass().getSimpleName());
                }
            }
        }
        assertThat(wrong).as("wrong answers of node " + node).isEmpty();
    }

    private static Key key(int number) {
        return Key.of("full/" + number);
    }

    /** Returns random bytes, which cannot be compressed. */
    private static byte[] value(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(number).nextBytes(value);
        return value;
    }
}
