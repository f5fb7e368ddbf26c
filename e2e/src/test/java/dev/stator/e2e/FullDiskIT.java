package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.BlockingClient;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * FAILURES 11, 92, 96, 160 and 162 with real processes: puts fill one disk of five, then all disks are full, and
 * deletes make room again; full owners hide no key; expired values make room by themselves.
 */
@Tag("ci")
class FullDiskIT {
    private static final long CAPACITY_BYTES = 256L << 20;
    private static final int VALUE_BYTES = 128 << 10;
    private static final int PUTS_MAX = 800;

    @TempDir
    private Path directory;

    private final Set<Integer> stored = new TreeSet<>();
    private final Set<Integer> absent = new TreeSet<>();
    private int next;

    @Test
    void oneFullDiskRefusesNoPutAndFullDisksRefuseOnlyPuts() throws Exception {
        try (Cluster cluster = Cluster.upWithDisksOf(CAPACITY_BYTES, directory, Cluster.FIVE);
                StatorClient first = cluster.clientOf(cluster.node(0));
                StatorClient any = cluster.client()) {
            List<Ballast> ballasts = ballasts(cluster);
            ballasts.get(0).fillTo(0.83);

            fillUp(cluster, first.blocking());
            put(60, first.blocking());
            put(60, any.blocking());
            assertThat(cluster.hintedBytes()).as("hints on other nodes").isPositive();
            delete(5, first.blocking());
            assertThat(wrong(first.blocking())).as("answers of the full node").isEmpty();
            assertThat(cluster.isReady(0)).isTrue();

            for (int node = 1; node < ballasts.size(); node++) {
                ballasts.get(node).fillTo(0.97);
            }
            Set<Integer> refused = putUntilRefused(any.blocking());
            delete(5, any.blocking());
            assertThat(wrong(any.blocking())).as("answers of full nodes").isEmpty();
            for (int node = 0; node < ballasts.size(); node++) {
                assertThat(cluster.isReady(node))
                        .as("readiness of node " + node)
                        .isTrue();
            }

            delete(stored.size() * 3 / 4, any.blocking());
            awaitStates(cluster, Set.of("ok", "filling"));
            for (Cluster.Node node : cluster.nodes()) { // each node learns of the others' free space at its own pace
                try (StatorClient client = cluster.clientOf(node)) {
                    refused.addAll(putUntilAccepted(client.blocking()));
                }
            }
            put(20, any.blocking());
            cluster.awaitFullReplication(90);
            absent.addAll(refused);
            List<String> atLast = new ArrayList<>();
            for (Cluster.Node node : cluster.nodes()) {
                try (StatorClient client = cluster.clientOf(node)) {
                    atLast.addAll(wrong(client.blocking()));
                }
            }
            assertThat(atLast).isEmpty();
            System.out.println("full disks: " + stored.size() + " keys kept, " + absent.size() + " deleted or refused");
        }
    }

    @Test
    void fullOwnersHideNoKeyAndExpiredValuesMakeRoom() throws Exception {
        try (Cluster cluster = Cluster.upWithDisksOf(CAPACITY_BYTES, directory, Cluster.FIVE);
                StatorClient client = cluster.client()) {
            BlockingClient any = client.blocking();
            List<Ballast> ballasts = ballasts(cluster);
            for (int node = 0; node < 3; node++) {
                ballasts.get(node).fillTo(0.97);
            }
            awaitFullDisksKnown(cluster, 3);
            List<String> names =
                    IntStream.range(0, 100).mapToObj(i -> "hidden/" + i).toList();
            for (String name : names) {
                assertThat(any.put(Key.of(name), new byte[100])).isInstanceOf(WriteResult.Written.class);
            }

            assertThat(cluster.stator("keys").out().lines()).containsExactlyInAnyOrderElementsOf(names);
            assertThat(cluster.stator("delete", "--prefix", "hidden/", "--yes").out())
                    .isEqualTo("100 keys deleted\n");
            for (int node = 0; node < 3; node++) {
                ballasts.get(node).remove();
            }
            awaitFullDisksKnown(cluster, 0);
            cluster.awaitFullReplication(90);
            assertThat(any.keys("")).isExhausted();

            WriteOptions briefly = WriteOptions.PLAIN.withTtl(Duration.ofSeconds(1));
            for (int number = 0; number < 200; number++) {
                assertThat(any.put(key(number), value(number), briefly)).isInstanceOf(WriteResult.Written.class);
            }
            for (Ballast ballast : ballasts) {
                ballast.fillTo(0.96);
            }
            Eventually.within(60, "deleted values").until(() -> IntStream.range(0, ballasts.size())
                    .anyMatch(node -> cluster.metric(node, "stator_expired_deleted_total") > 0));
            Eventually.within(60, "free space").until(() -> IntStream.range(0, ballasts.size())
                    .allMatch(node -> cluster.metric(node, "stator_disk_used_ratio") < 0.94));
            putUntilAccepted(any);
        }
    }

    private static void awaitFullDisksKnown(Cluster cluster, int count) {
        Eventually.within(30, count + " full disks in the view of each node").until(() -> {
            for (Cluster.Node node : cluster.nodes()) {
                try (StatorClient client = cluster.clientOf(node)) {
                    if (!(client.blocking().fetch("/v1/ring") instanceof StatorClient.Page ring)
                            || ring.answer().text().split("\"full\"", -1).length != count + 1) {
                        return false;
                    }
                }
            }
            return true;
        });
    }

    private static List<Ballast> ballasts(Cluster cluster) {
        return cluster.nodes().stream()
                .map(node -> new Ballast(node, CAPACITY_BYTES))
                .toList();
    }

    private static String state(Cluster cluster, int node) throws IOException {
        return cluster.statusOf(node).path("disk").path("state").asText();
    }

    private static void awaitStates(Cluster cluster, Set<String> states) {
        Eventually.within(30, "disk states " + states)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> {
                    for (int node = 0; node < cluster.nodes().size(); node++) {
                        if (!states.contains(state(cluster, node))) {
                            return false;
                        }
                    }
                    return true;
                });
    }

    /**
     * Puts at the node whose disk is nearly full until the disk is full. All puts succeed, also between 85 and 95 %.
     */
    private void fillUp(Cluster cluster, BlockingClient first) throws InterruptedException, IOException {
        Set<String> seen = new TreeSet<>();
        while (!seen.contains("full")) {
            assertThat(next).as("puts until the disk is full: " + seen).isLessThan(PUTS_MAX);
            put(10, first);
            seen.add(state(cluster, 0));
        }
    }

    private Set<Integer> putUntilRefused(BlockingClient client) {
        Set<Integer> refused = new TreeSet<>();
        Eventually.within(30, "a put that full disks refuse")
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    int number = next++;
                    WriteResult result = put(client, number);
                    if (result instanceof WriteResult.Written) {
                        stored.add(number);
                        return false;
                    }
                    if (result instanceof WriteResult.Unknown) { // the disk fills up at this moment
                        return false;
                    }
                    assertThat(result)
                            .isInstanceOfSatisfying(WriteResult.NotApplied.class, not -> assertThat(not.status())
                                    .isEqualTo(507));
                    refused.add(number);
                    return true;
                });
        return refused;
    }

    private Set<Integer> putUntilAccepted(BlockingClient client) {
        Set<Integer> refused = new TreeSet<>();
        Eventually.within(30, "a put that a node accepts again")
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    int number = next++;
                    WriteResult result = put(client, number);
                    if (result instanceof WriteResult.Written) {
                        stored.add(number);
                        return true;
                    }
                    if (result instanceof WriteResult.NotApplied) {
                        refused.add(number);
                    }
                    return false;
                });
        return refused;
    }

    private void put(int count, BlockingClient client) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            int number = next++;
            assertThat(put(client, number)).as("put " + number).isInstanceOf(WriteResult.Written.class);
            stored.add(number);
        }
    }

    private static WriteResult put(BlockingClient client, int number) throws InterruptedException {
        return client.put(key(number), value(number));
    }

    private void delete(int count, BlockingClient client) throws InterruptedException {
        for (int number : stored.stream().limit(count).toList()) {
            assertThat(client.delete(key(number), WriteOptions.PLAIN))
                    .as("delete of " + number)
                    .isInstanceOf(WriteResult.Written.class);
            stored.remove(number);
            absent.add(number);
        }
    }

    private List<String> wrong(BlockingClient client) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        for (int number : stored) {
            ReadResult read = client.get(key(number));
            if (!(read instanceof ReadResult.Found found) || !Arrays.equals(found.value(), value(number))) {
                wrong.add(number + " is " + read.getClass().getSimpleName());
            }
        }
        for (int number : absent) {
            ReadResult read = client.get(key(number));
            if (!(read instanceof ReadResult.NotFound)) {
                wrong.add(number + " is deleted or refused, but found: "
                        + read.getClass().getSimpleName());
            }
        }
        return wrong;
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
