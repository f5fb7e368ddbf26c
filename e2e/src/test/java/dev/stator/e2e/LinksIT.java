package dev.stator.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two linked stores of real processes (FAILURES 108). */
@Tag("ci")
class LinksIT {
    private static final Key CART = Key.of("cart");
    private static final Key LARGE = Key.of("large");
    private static final Key GONE = Key.of("gone");

    @TempDir
    private Path directory;

    @Test
    void storesThatWereApartGetEachOthersWritesAndMergeThemUnderOneContext() throws Exception {
        Shell shell = Shell.in(directory);
        try (Cluster eu = Cluster.in(shell, ".stator/cart-eu");
                Cluster us = Cluster.in(shell, ".stator/cart-us")) {
            shell.stator("up", "--links", "eu,us", "--detach").orFail();
            try (StatorClient inEu = eu.client();
                    StatorClient inUs = us.client()) {
                put(inEu, GONE, "soon", WriteOptions.PLAIN);
                await(inUs, GONE, "soon");

                us.stator("down").orFail();
                put(inEu, CART, "milk", WriteOptions.PLAIN);
                put(inEu, LARGE, "x".repeat(1 << 20), WriteOptions.PLAIN);
                eu.stator("delete", "gone").orFail();
                eu.awaitLink("Unreachable");
                eu.stator("backup", "--to", "backups").orFail();
                assertThat(eu.stator("restore", "--from", "backups").err())
                        .contains("the link to us is Unreachable", "nothing was restored");
                eu.stator("down").orFail();
                us.upAgain().orFail();
                put(inUs, CART, "tea", WriteOptions.PLAIN);
                eu.upAgain().orFail();

                await(inUs, LARGE, "x".repeat(1 << 20));
                await(inUs, GONE);
                ReadResult.Siblings both = (ReadResult.Siblings) await(inEu, CART, "milk", "tea");
                put(inUs, CART, "milk, tea", WriteOptions.PLAIN.withContext(both.context()));
                await(inEu, CART, "milk, tea");
                await(inUs, CART, "milk, tea");
                eu.awaitLink("InStep");
                assertThat(eu.metric(0, "stator_link_sent_bytes_total")).isPositive();

                us.stator("stop", "cart-std-1", "--kill").orFail();
                us.stator("stop", "cart-std-2", "--kill").orFail();
                put(inEu, GONE, "on one disk", WriteOptions.PLAIN);
                awaitCatchingUp(eu, "quorum");
                awaitCatchingUp(us, "cart-std-1, cart-std-2");
            }
        }
    }

    private static void put(StatorClient client, Key key, String value, WriteOptions options) {
        Eventually.of(
                "a put of " + key,
                () -> client.blocking().put(key, value.getBytes(UTF_8), options.withWriteId("once")),
                WriteResult.Written.class);
    }

    private static ReadResult await(StatorClient client, Key key, String... values) {
        return Awaitility.await("the values of " + key)
                .atMost(Duration.ofMinutes(2))
                .until(
                        () -> client.blocking().get(key),
                        result -> !(result instanceof ReadResult.Failed)
                                && ChaosUser.bytesIn(result).stream()
                                        .map(bytes -> new String(bytes, UTF_8))
                                        .sorted()
                                        .toList()
                                        .equals(List.of(values)));
    }

    private static void awaitCatchingUp(Cluster cluster, String reason) {
        Awaitility.await("the reason in the status")
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(() ->
                        assertThat(cluster.stator("status").out()).containsPattern("Link to .*CatchingUp.*" + reason));
    }
}
