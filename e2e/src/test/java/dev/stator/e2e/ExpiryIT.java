package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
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
 * Under steady puts with a TTL, the keys and the files of a node level off, with real processes. {@code
 * -Dexpiry.seconds}, {@code -Dexpiry.puts} (a second) and {@code -Dexpiry.bytes} make it a longer measurement.
 */
@Tag("ci")
class ExpiryIT {
    private static final String THREE = Cluster.ofNodes(3).replace("partitions: 64", "partitions: 16");

    private static final Map<String, String> SHORT = Map.of(
            "STATOR_TOMBSTONE_MILLIS", "3000",
            "STATOR_SWEEP_MILLIS", "2000",
            "STATOR_WRITE_BUFFER_BYTES", Integer.toString(1 << 20));
    private static final WriteOptions TTL = WriteOptions.PLAIN.withTtl(Duration.ofSeconds(1));

    private static final int SECONDS_MIN = Integer.getInteger("expiry.seconds", 0);
    private static final int PUTS_PER_SECOND = Integer.getInteger("expiry.puts", 25);
    private static final int VALUE_BYTES = Integer.getInteger("expiry.bytes", 16 << 10);

    /** The TTL, 10 s until no older message is under way, 20 s for a drain, three sweeps, and two slow passes. */
    private static final int STAY_SECONDS_MAX = 100;

    /** Files also hold what compaction has not freed yet. */
    private static final double FILES_FACTOR = 2;

    /** Of all bytes that were put. The files of a node that frees nothing hold all of them but a few MiB. */
    private static final double FILES_SHARE_MAX = 2 / 3.0;

    /** A node has levelled off when it has grown by at most this share of what was put in the last half minute. */
    private static final double GROWTH_SHARE_MAX = 0.25;

    private static final int GROWTH_SECONDS = 30;

    /** What a node holds after so many puts. */
    private record Reading(int puts, double keys, double fileBytes) {
        boolean hasLevelledOffSince(Reading earlier) {
            double growthMax = GROWTH_SHARE_MAX * (puts - earlier.puts);
            return fileBytes > 0
                    && keys - earlier.keys <= growthMax
                    && fileBytes - earlier.fileBytes <= growthMax * VALUE_BYTES
                    && fileBytes <= FILES_FACTOR * keys * VALUE_BYTES
                    && fileBytes <= FILES_SHARE_MAX * puts * VALUE_BYTES;
        }
    }

    @TempDir
    private Path directory;

    @Test
    void diskUseLevelsOffUnderSteadyPutsWithATtl() throws Exception {
        try (Cluster cluster = Cluster.upWith(SHORT, directory, THREE);
                StatorClient client = cluster.patientClient()) {
            SplittableRandom random = new SplittableRandom(33);
            List<Reading> readings = new ArrayList<>();

            for (int second = 1; second <= SECONDS_MIN || !haveLevelledOff(readings); second++) {
                long begun = System.nanoTime();
                put(client, second, random);
                Reading reading = read(cluster, second * PUTS_PER_SECOND);
                readings.add(reading);
                if (second % 10 == 0) {
                    System.out.println("expiry: " + reading);
                }

                assertThat(reading.keys()).isLessThanOrEqualTo(STAY_SECONDS_MAX * PUTS_PER_SECOND);
                assertThat(second)
                        .as("seconds of puts without a level; the node holds %s", reading)
                        .isLessThan(SECONDS_MIN + Eventually.GUARD_SECONDS);
                Thread.sleep(Math.max(0, 1_000 - (System.nanoTime() - begun) / 1_000_000));
            }
        }
    }

    private static boolean haveLevelledOff(List<Reading> readings) {
        int last = readings.size() - 1;
        return last >= GROWTH_SECONDS && readings.get(last).hasLevelledOffSince(readings.get(last - GROWTH_SECONDS));
    }

    private static Reading read(Cluster cluster, int puts) {
        return new Reading(
                puts,
                puts - cluster.metric(0, "stator_purged_total"),
                cluster.metric(0, "stator_rocksdb_total_sst_files_size")
                        + cluster.metric(0, "stator_rocksdb_total_blob_file_size"));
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
