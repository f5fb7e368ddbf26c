package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.BlockingClient;
import dev.stator.client.Context;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.e2e.large.Proc;
import dev.stator.e2e.large.ProcessUsage;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * FAILURES 83 and 93 with real processes: many clients read one key with large versions and write to it without a
 * context, until the key has as many versions as it may have. The test checks the memory of the nodes. It prints that
 * memory, and the latency of operations on other keys before and during the load. {@code -Dhot.seconds=30} runs longer.
 */
@Tag("long")
@Tag("alone")
class HotKeyIT {
    private static final String THREE = Cluster.ofNodes(3);
    private static final Key HOT = Key.of("hot");
    private static final long LATE_NANOS = 7_000_000_000L;
    private static final int VALUE_BYTES = 1 << 20;
    private static final int SECONDS = Integer.getInteger("hot.seconds", 6);

    /** A key may hold this many versions of 1 MiB (PROTOCOL rule 13). */
    private static final int VERSIONS = 16;

    /**
     * Heap, direct memory and block cache of a local node take 512 MiB. Code, and records of 16 MiB in write buffers,
     * may take as much again.
     */
    private static final long RESIDENT_BYTES_MAX = 1L << 30;

    @TempDir
    private Path directory;

    @Test
    void hotKeyOfLargeVersionsTakesBoundedMemoryAndIsReadableAndResolvable() throws Exception {
        Tally before = new Tally(LATE_NANOS);
        Tally beside = new Tally(LATE_NANOS);
        try (Cluster cluster = Cluster.up(directory, THREE);
                StatorClient client = cluster.client();
                Crowd crowd = new Crowd(client, new SplittableRandom(83))) {
            List<Cluster.Node> nodes = cluster.nodes();
            Context nothing = fillUp(client.blocking());
            work(crowd, before, SECONDS / 2);
            String ends = beside(cluster, nothing, crowd, beside, SECONDS);

            System.out.printf(
                    "hot key: %s; peak memory %s%nother keys before: p99 %.1f ms; %s%nunder load: p99 %.1f ms; %s%n",
                    ends, resident(nodes), before.p99Millis(), before, beside.p99Millis(), beside);
            assertThat(ends).contains("get 300=", "put 428=");
            assertThat(beside.late()).isEmpty();
            assertThat(crowd.violations()).isEmpty();
            assertIsBoundedAndResolvable(cluster, nodes);
        }
    }

    /** Puts versions of 1 MiB without a context until the key may have no more of them. */
    private static Context fillUp(BlockingClient client) {
        ReadResult none =
                Eventually.of("a read of a key never written", () -> client.get(HOT), ReadResult.NotFound.class);
        Context nothing = ((ReadResult.NotFound) none).context();
        Eventually.of(
                "a put of too many versions",
                () -> client.put(HOT, new byte[VALUE_BYTES], WriteOptions.PLAIN.withContext(nothing)),
                WriteResult.Refused.class);
        return nothing;
    }

    private static void assertIsBoundedAndResolvable(Cluster cluster, List<Cluster.Node> before) throws Exception {
        assertThat(cluster.nodes()).as("no node has restarted").isEqualTo(before);
        assertThat(resident(before)).allSatisfy(bytes -> assertThat(bytes).isLessThan(RESIDENT_BYTES_MAX));
        try (StatorClient client = cluster.client()) {
            BlockingClient user = client.blocking();
            ReadResult read = Eventually.of("a read of all versions", () -> user.get(HOT), ReadResult.Siblings.class);
            assertThat(((ReadResult.Siblings) read).versions()).hasSizeBetween(VERSIONS, VERSIONS + HotUsers.WRITERS);
            Context seen = ((ReadResult.Siblings) read).context();
            WriteResult merged = Eventually.of(
                    "a put that replaces all versions",
                    () -> user.put(HOT, new byte[10], WriteOptions.PLAIN.withContext(seen)),
                    WriteResult.Written.class);
            assertThat(((WriteResult.Written) merged).siblings()).isEqualTo(1);
        }
        for (Cluster.Node node : before) {
            try (StatorClient client = cluster.clientOf(node)) {
                Eventually.of(
                        "a read of the merged value", () -> client.blocking().get(HOT), ReadResult.Found.class);
            }
        }
    }

    /** Returns the peak memory of each process in bytes, as Linux counts it. */
    private static List<Long> resident(List<Cluster.Node> nodes) {
        return nodes.stream()
                .flatMap(node -> Proc.usage(node.pid()).stream())
                .map(ProcessUsage::residentBytesMax)
                .toList();
    }

    private static String beside(Cluster cluster, Context nothing, Crowd crowd, Tally tally, int seconds)
            throws Exception {
        try (HotUsers users = HotUsers.of(cluster, HOT.toString(), VALUE_BYTES, nothing.token())) {
            work(crowd, tally, seconds);
            return users.end();
        }
    }

    private static void work(Crowd crowd, Tally tally, int seconds) throws Exception {
        crowd.startAtFullPace(tally);
        Thread.sleep(1000L * seconds);
        crowd.stop();
    }
}
