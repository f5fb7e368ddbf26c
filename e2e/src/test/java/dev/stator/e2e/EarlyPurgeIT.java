package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.TouchResult;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.e2e.large.FileTrees;
import dev.stator.ring.Key;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Expired values leave real nodes within four hours (PROTOCOL rule 46), with the default times divided by 30. */
@Tag("long")
@Tag("alone")
class EarlyPurgeIT {
    private static final int DIVISOR = 30;
    private static final Map<String, String> TIMES = Map.of(
            "STATOR_TOMBSTONE_MILLIS", Long.toString(Duration.ofDays(10).toMillis() / DIVISOR),
            "STATOR_SWEEP_MILLIS", Long.toString(Duration.ofHours(6).toMillis() / DIVISOR));

    /** The background pass pauses after each partition, so the default of 1,024 is divided too. */
    private static final String MANIFEST = Cluster.ofNodes(3).replace("partitions: 64", "partitions: 32");

    private static final Duration STAY_MAX = Duration.ofHours(4).dividedBy(DIVISOR);
    private static final Duration TIME_TO_WRITE = Duration.ofSeconds(100);

    private static final int KEYS = 20_000;
    private static final int VALUE_BYTES = 8_000;
    private static final int RENEWED_EVERY = 20;
    private static final int EXPIRED = KEYS - KEYS / RENEWED_EVERY;
    private static final double FILES_SHARE_MAX = 0.4;

    @TempDir
    private Path directory;

    @Test
    void expiredValuesLeaveAllDisksAndRenewedOnesStay() throws Exception {
        try (Cluster cluster = Cluster.upWith(TIMES, directory, MANIFEST);
                StatorClient client = cluster.patientClient()) {
            Instant expiry = Instant.now().plus(TIME_TO_WRITE);
            write(client, expiry);
            List<Long> before = fileBytes(cluster);
            System.out.println("  early purge: bytes of the files before " + before);
            assertThat(before).allMatch(bytes -> bytes >= (long) KEYS * VALUE_BYTES);

            await(
                    "purged",
                    expiry,
                    () -> perNode(cluster, "stator_purged_total").stream().allMatch(keys -> keys >= EXPIRED));
            System.out.println("  early purge: bytes of the files at the purge " + fileBytes(cluster));
            await(
                    "freed",
                    expiry,
                    () -> fileBytes(cluster).stream().allMatch(bytes -> bytes <= FILES_SHARE_MAX * KEYS * VALUE_BYTES));
            System.out.println("  early purge: bytes of the files after " + fileBytes(cluster));

            assertThat(perNode(cluster, "stator_purged_total")).containsOnly((long) EXPIRED);
            for (int i = 0; i < KEYS; i += RENEWED_EVERY) {
                assertThat(client.get(key(i)).join()).isInstanceOf(ReadResult.Found.class);
            }
        }
    }

    /** All values expire at one time. Random bytes cannot be compressed. */
    private static void write(StatorClient client, Instant expiry) {
        SplittableRandom random = new SplittableRandom(46);
        for (int first = 0; first < KEYS; first += RENEWED_EVERY) {
            List<CompletableFuture<WriteResult>> puts = new ArrayList<>();
            for (int i = first; i < first + RENEWED_EVERY; i++) {
                byte[] value = new byte[VALUE_BYTES];
                random.nextBytes(value);
                puts.add(
                        client.put(key(i), value, WriteOptions.PLAIN.withTtl(Duration.between(Instant.now(), expiry))));
            }
            puts.forEach(put -> assertThat(put.join()).isInstanceOf(WriteResult.Written.class));
            assertThat(client.touch(key(first), Duration.ofHours(1)).join()).isInstanceOf(TouchResult.Renewed.class);
        }
    }

    private static void await(String what, Instant expiry, BooleanSupplier isDone) throws InterruptedException {
        while (!isDone.getAsBoolean()) {
            assertThat(Instant.now()).as("time until all is " + what).isBefore(expiry.plus(STAY_MAX));
            Thread.sleep(1_000);
        }
        System.out.println("  early purge: " + what + " "
                + Duration.between(expiry, Instant.now()).toSeconds() + " s after the expiry");
    }

    private static Key key(int number) {
        return Key.of("session/" + number);
    }

    private static List<Long> perNode(Cluster cluster, String metric) {
        return IntStream.range(0, 3)
                .mapToObj(node -> (long) cluster.metric(node, metric))
                .toList();
    }

    /** All files of the database count, also its write-ahead log. A file that is deleted meanwhile is empty. */
    private static List<Long> fileBytes(Cluster cluster) {
        return cluster.nodes().stream()
                .map(node -> FileTrees.bytes(new File(node.data(), "db").toPath()))
                .toList();
    }
}
