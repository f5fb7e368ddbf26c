package dev.stator.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.TouchResult;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.ring.text.Times;
import dev.stator.testkit.Eventually;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Values and objects with a TTL, which a test renews in stores of several releases. */
final class ExpiringKeys {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String JSON = "{\"tea\":1}";
    private static final byte[] BYTES = JSON.getBytes(UTF_8);

    private final List<Key> live = new ArrayList<>();
    private final List<Key> deleted = new ArrayList<>();
    private Instant end = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(DAY);

    /** Writes keys that expire in an hour. Every second one is an object, if the release has them. */
    ExpiringKeys(StatorClient client, Release release) {
        WriteOptions hour = WriteOptions.PLAIN.withTtl(Duration.ofHours(1));
        for (int i = 0; i < 12; i++) {
            Key key = Key.of("expiring/" + i);
            boolean isObject = i % 2 == 0 && release.hasPatches();
            assertWritten(isObject ? client.patch(key, BYTES, hour) : client.put(key, BYTES, hour));
            live.add(key);
        }
    }

    /** A busy node may refuse a renewal for another reason first, but no attempt may succeed. */
    void assertRefusesRenewals(Cluster cluster, int node) {
        try (StatorClient client = cluster.clientOf(cluster.node(node))) {
            Eventually.await("the refusal of renewals").until(() -> {
                CompletableFuture<TouchResult> inABatch = client.batching().touch(live.get(1), DAY);
                CompletableFuture<WriteResult> patch =
                        client.batching().patch(live.get(0), BYTES, WriteOptions.PLAIN.withObjectTtl(DAY));
                CompletableFuture<WriteResult> other =
                        client.batching().put(Key.of("beside"), BYTES, WriteOptions.PLAIN);
                List<Object> results = List.of(client.touch(live.get(2), DAY).get(), inABatch.get(), patch.get());

                assertThat(results).doesNotHaveAnyElementsOfTypes(TouchResult.Renewed.class, WriteResult.Written.class);
                return other.get() instanceof WriteResult.Written
                        && results.stream().allMatch(result -> result.toString().matches(".*=503.*older release.*"));
            });
        }
    }

    /** Renews all keys for a further day. The client must be patient, since nodes learn of an upgrade after it. */
    void renew(StatorClient client) {
        end = end.plus(DAY);
        for (Key key : live) {
            assertThat(client.touch(key, end).join())
                    .isInstanceOfSatisfying(
                            TouchResult.Renewed.class,
                            renewed -> assertThat(renewed.expires()).contains(end));
        }
        assertThat(client.touchAll(deleted, DAY).join().values()).allMatch(TouchResult.NotFound.class::isInstance);
    }

    /** Deletes a value and an object, and patches another object without a change of its fields or its expiry. */
    void change(StatorClient client, Release release) {
        for (int i = 0; i < 2; i++) {
            deleted.add(live.remove(0));
            assertWritten(client.delete(deleted.getLast(), WriteOptions.PLAIN));
        }
        if (release.hasPatches()) {
            assertWritten(client.patch(live.get(0), "{\"jam\":null}"));
        }
    }

    void awaitRenewed(StatorClient client) {
        Eventually.await("the renewed keys").untilAsserted(() -> {
            assertThat(client.getAll(live).get().values())
                    .allSatisfy(read -> assertThat(read).isInstanceOfSatisfying(ReadResult.Found.class, found -> {
                        assertThat(found.value()).isEqualTo(BYTES);
                        assertThat(found.expires().flatMap(Times::parse)).contains(end);
                    }));
            assertThat(client.getAll(deleted).get().values()).allMatch(ReadResult.NotFound.class::isInstance);
        });
    }

    private static void assertWritten(CompletableFuture<WriteResult> write) {
        assertThat(write.join()).isInstanceOf(WriteResult.Written.class);
    }
}
