package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Under steady puts with a TTL, disk use stays below the level that SIZING.md gives, with real processes. {@code
 * -Dexpiry.seconds}, {@code -Dexpiry.puts} (a second) and {@code -Dexpiry.bytes} make it a longer measurement.
 */
@Tag("ci")
class ExpiryIT {
    private static final String THREE =
            Cluster.FIVE.replace("replicas: 5", "replicas: 3").replace("partitions: 64", "partitions: 16");

    private static final Map<String, String> SHORT = Map.of(
            "STATOR_TOMBSTONE_MILLIS", "3000",
            "STATOR_SWEEP_MILLIS", "2000",
            "STATOR_WRITE_BUFFER_BYTES", Integer.toString(1 << 20));
    private static final WriteOptions TTL = WriteOptions.PLAIN.withTtl(Duration.ofSeconds(1));

    private static final int SECONDS = Integer.getInteger("expiry.seconds", 150);
    private static final int PUTS_PER_SECOND = Integer.getInteger("expiry.puts", 50);
    private static final int VALUE_BYTES = Integer.getInteger("expiry.bytes", 8 << 10);

    /** The TTL, 10 s until no older message is under way, 20 s for a drain, three sweeps, and two slow passes. */
    private static final int STAY_SECONDS_MAX = 100;

    /** Files also hold what compaction has not freed yet. */
    private static final double FILES_FACTOR = 2;

    /** Of all bytes that were put. In a short run, a node that frees nothing would still be below the level. */
    private static final double FILES_SHARE_MAX = 0.75;

    @TempDir
    private Path directory;

    @Test
    void diskUseLevelsOffUnderSteadyPutsWithATtl() throws Exception {
        try (Cluster cluster = Cluster.upWith(SHORT, directory, THREE);
                StatorClient client = cluster.client()) {
            SplittableRandom random = new SplittableRandom(33);
            List<Double> keptPuts = new ArrayList<>();
            List<Double> fileBytes = new ArrayList<>();
            long begun = System.nanoTime();

            for (int second = 1; second <= SECONDS; second++) {
                put(client, second, random);
                Nemesis.pause((int) Math.max(0, 1_000L * second - (System.nanoTime() - begun) / 1_000_000));
                if (second % 10 == 0) {
                    double kept = second * PUTS_PER_SECOND - cluster.metric(0, "stator_purged_total");
                    double bytes = cluster.metric(0, "stator_rocksdb_total_sst_files_size")
                            + cluster.metric(0, "stator_rocksdb_total_blob_file_size");
                    keptPuts.add(kept);
                    fileBytes.add(bytes);
                    System.out.printf(
                            "expiry: after %d s, %d puts, %.0f kept, %.1f MB in files, last pass %.1f s%n",
                            (System.nanoTime() - begun) / 1_000_000_000,
                            second * PUTS_PER_SECOND,
                            kept,
                            bytes / 1e6,
                            cluster.metric(0, "stator_pass_seconds"));
                }
            }

            double level = (double) STAY_SECONDS_MAX * PUTS_PER_SECOND;
            assertThat(keptPuts).allMatch(kept -> kept <= level);
            assertThat(fileBytes.subList(fileBytes.size() - 3, fileBytes.size()))
                    .anyMatch(bytes -> bytes <= FILES_FACTOR * level * VALUE_BYTES)
                    .anyMatch(bytes -> bytes <= FILES_SHARE_MAX * SECONDS * PUTS_PER_SECOND * VALUE_BYTES);
        }
    }

    /** Random bytes cannot be compressed. */
    private static void put(StatorClient client, int second, SplittableRandom random) {
        List<CompletableFuture<WriteResult>> puts = new ArrayList<>();
        for (int i = 1; i <= PUTS_PER_SECOND; i++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            puts.add(client.put(Key.of(second + "/" + i), value, TTL));
            if (puts.size() == 16 || i == PUTS_PER_SECOND) {
                puts.forEach(put -> assertThat(put.join()).isInstanceOf(WriteResult.Written.class));
                puts.clear();
            }
        }
    }
}
