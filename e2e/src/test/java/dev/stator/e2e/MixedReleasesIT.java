package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes of the last release and of this checkout work together under load, in one store and across a link. The clients
 * retry for minutes, so a request fails only if the store cannot serve it, and not because the machine is busy.
 */
@Tag("ci")
class MixedReleasesIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int OPERATIONS_PER_STEP = 400;

    /** One node is no owner of a key, so it forwards requests and keeps hints. */
    private static final int NODES = 4;

    private static final String TWO = Cluster.ofNodes(2).replace("factor: 3", "factor: 2");

    private final SplittableRandom random = new SplittableRandom(1);
    private final Tally tally = new Tally(Long.MAX_VALUE);

    @TempDir
    private Path directory;

    Release release() {
        return Release.LAST;
    }

    @Test
    void storeServesWhileItsNodesAreUpgradedOneByOneAndLosesNothing() throws Exception {
        try (MixedStore store = new MixedStore(release(), directory, NODES);
                StatorClient client = store.cluster().patientClient();
                Crowd crowd = new Crowd(client, random)) {
            Cluster cluster = store.cluster();
            PlainHttp http = new PlainHttp(cluster);
            ExpiringKeys expiring = new ExpiringKeys(client, release());
            for (int node = 0; node < NODES; node++) {
                if (release().hasRenewals()) {
                    expiring.renew(client);
                } else if (node == 1 || node == NODES - 1) {
                    expiring.assertRefusesRenewals(cluster, 0);
                    expiring.assertRefusesRenewals(cluster, NODES - 1);
                }
                if (node > 0 && !release().hasPatches()) {
                    assertRefusesPatches(http);
                }
                crowd.start(tally);
                awaitOperations();
                cluster.stop(node);
                awaitOperations();
                crowd.stop();
                store.startUpgraded(node);
                cluster.awaitFullReplication();

                try (StatorClient upgraded = cluster.patientClientOf(cluster.node(0));
                        StatorClient last = cluster.patientClientOf(cluster.node(3))) {
                    assertForwardsWrites(upgraded, last);
                    assertForwardsWrites(last, upgraded);
                    assertBatches(client, last);
                    if (release().hasPatches()) {
                        assertMergesPatches(upgraded, last);
                    }
                    assertThat(crowd.atLast(Map.of("first", upgraded, "last", last)))
                            .as("after the upgrade of node " + node)
                            .isEmpty();
                }
            }

            assertThat(crowd.violations()).isEmpty();
            assertThat(tally.notDone()).isEmpty();
            assertTakesPatches(http);
            expiring.renew(client);
            expiring.awaitRenewed(client);
        }
    }

    /** A busy node may refuse a patch for another reason first, but no attempt may succeed. */
    private static void assertRefusesPatches(PlainHttp http) {
        PlainHttp.Answer answer = Eventually.await("the refusal of a patch")
                .until(
                        () -> http.patch(0, "patched", "early", "{\"rum\":1}"),
                        patched -> !patched.asksForRetry() || patched.body().contains("/older-release"));

        assertThat(answer.status()).as(answer.body()).isEqualTo(503);
    }

    /** The nodes learn of the last upgrade a moment after it. The refused patches have left no field. */
    private static void assertTakesPatches(PlainHttp http) {
        PlainHttp.Answer patched = Eventually.await("a patch after the upgrade")
                .until(() -> http.patch(0, "patched", "late", "{\"tea\":2}"), answer -> !answer.asksForRetry());
        PlainHttp.Answer read = Eventually.await("a get of the patched key")
                .until(() -> http.get(3, "patched"), answer -> !answer.asksForRetry());

        assertThat(patched.status()).as(patched.body()).isEqualTo(204);
        assertThat(read).isEqualTo(new PlainHttp.Answer(200, "{\"tea\":2}"));
    }

    @Test
    void clientKeepsEveryPublicMemberOfTheRelease() throws Exception {
        assertThat(publicMembers(Path.of("..")))
                .containsAll(publicMembers(release().built()));
    }

    /** Returns a line for each public type and member of the client, with its class. */
    private List<String> publicMembers(Path checkout) throws IOException {
        String script = """
                jar=$(echo '%s'/cli/target/lib/stator-client-*.jar)
                javap -protected -cp "$jar" $(jar tf "$jar" | sed -n 's/[.]class$//p') |
                    awk '/^[^ ].*[{]$/ { type = /^public/ ? $0 : "" } type && /^( |public)/ { print type, $0 }'
                """;
        List<String> members = Shell.in(Files.createTempDirectory(directory, "javap"))
                .bash(script.formatted(checkout.toAbsolutePath()), 60)
                .orFail()
                .out()
                .lines()
                .toList();
        assertThat(members).hasSizeGreaterThan(100);
        return members;
    }

    @Test
    void resourceKeepsEveryFieldOfTheRelease() throws Exception {
        assertThat(resourceFields(Path.of("..")))
                .containsAll(resourceFields(release().built()));
    }

    /** Returns a line for each field of a KeyValueStore with its type, and for each value of an enumeration. */
    private static List<String> resourceFields(Path checkout) throws IOException {
        JsonNode definition = new YAMLMapper()
                .readTree(
                        checkout.resolve("crds/keyvaluestores.stator.dev.yaml").toFile());
        List<String> fields = new ArrayList<>();
        addFields("", definition.at("/spec/versions/0/schema/openAPIV3Schema"), fields);
        assertThat(fields).contains(".spec.nodePools[].replicas: integer");
        return fields;
    }

    private static void addFields(String path, JsonNode schema, List<String> fields) {
        fields.add(path + ": " + schema.path("type").asText());
        schema.path("enum").forEach(value -> fields.add(path + " = " + value));
        schema.path("properties")
                .properties()
                .forEach(field -> addFields(path + "." + field.getKey(), field.getValue(), fields));
        if (schema.has("items")) {
            addFields(path + "[]", schema.get("items"), fields);
        }
    }

    @Test
    @Tag("long")
    void storeGoesBackToTheReleaseWithItsRenewalsAndIndexesWhatThatHasWritten() throws Exception {
        Shell released = Shell.in(directory, release().built());
        Shell today = Shell.in(Files.createDirectory(directory.resolve("today")));
        String data = Cluster.dataIn(directory).toString();
        Map<String, byte[]> written = new TreeMap<>();
        try (Cluster old = Cluster.up(released, directory, TWO);
                Cluster upgraded = Cluster.in(today, data);
                StatorClient client = old.patientClient()) {
            putAndRead(old, written);
            ExpiringKeys expiring = new ExpiringKeys(client, release());
            Cluster running = old;
            for (Cluster next : List.of(upgraded, upgraded, old, upgraded)) { // a start moves the log to blob files
                running.inProcess("down").orFail();
                next.upAgain().orFail();
                running = next;
                putAndRead(next, written);
                if (next == old) {
                    expiring.change(client, release());
                } else {
                    expiring.renew(client);
                }
                next.awaitFullReplication();
                expiring.awaitRenewed(client);
            }

            assertThat(Path.of(upgraded.node(0).data(), "db")).isDirectoryContaining("glob:**.blob");
            Eventually.await("complete indexes")
                    .until(() -> upgraded.metric(0, "stator_index_built_ratio") == 1
                            && upgraded.metric(1, "stator_index_built_ratio") == 1);
            assertThat(upgraded.inProcess("keys", "--prefix", "large/")
                            .orFail()
                            .out()
                            .lines())
                    .containsExactlyInAnyOrderElementsOf(written.keySet());

            // A refilled disk has no trace of the downgrade, and must become equal to the one that has.
            upgraded.stop(0);
            upgraded.inProcess("start", upgraded.node(0).name(), "--wipe").orFail();
            upgraded.awaitFullReplication();
            expiring.awaitRenewed(client);
        }
    }

    @Test
    @Tag("long")
    void lostDisksOfEitherVersionAreRefilledFromTheOther() throws Exception {
        Map<String, byte[]> written = new TreeMap<>();
        try (MixedStore store = new MixedStore(release(), directory, 3)) {
            Cluster cluster = store.cluster();
            putAndRead(cluster, written);
            cluster.awaitFullReplication();
            long bytes =
                    written.values().stream().mapToLong(value -> value.length).sum();

            cluster.stop(0);
            store.startUpgraded(0, "--wipe");
            awaitRefill(cluster, 0, bytes);
            cluster.stop(1);
            store.startReleased(1, "--wipe");
            awaitRefill(cluster, 1, bytes);

            cluster.stop(2);
            putAndRead(cluster, written);
        }
    }

    private static void awaitRefill(Cluster cluster, int index, long bytes) {
        Eventually.await("the refill").until(() -> cluster.metric(index, "stator_transfer_bytes_total") >= bytes);
        cluster.awaitFullReplication();
    }

    /** Adds ten values that are large enough for blob files, and reads all. */
    private void putAndRead(Cluster cluster, Map<String, byte[]> written) throws InterruptedException {
        try (StatorClient client = cluster.patientClient()) {
            for (int i = 0; i < 10; i++) {
                String key = "large/" + written.size();
                byte[] value = new byte[40_000];
                random.nextBytes(value);
                assertThat(client.blocking().put(Key.of(key), value)).isInstanceOf(WriteResult.Written.class);
                written.put(key, value);
            }
            for (Map.Entry<String, byte[]> key : written.entrySet()) {
                assertThat(ChaosUser.bytesIn(client.blocking().get(Key.of(key.getKey()))))
                        .containsExactly(key.getValue());
            }
        }
    }

    @Test
    void linkedStoresExchangeWritesAndDeletesBeforeAndAfterTheSecondIsUpgraded() throws Exception {
        Shell released = Shell.in(directory, release().built());
        Shell today = Shell.in(Files.createDirectory(directory.resolve("today")));
        Files.writeString(directory.resolve("store.yaml"), TWO);
        try (Cluster eu = Cluster.in(today, directory + "/.stator/cart-eu").withReservedPorts("cart");
                Cluster us = Cluster.in(released, ".stator/cart-us").withReservedPorts("cart");
                Cluster upgradedUs = Cluster.in(today, directory + "/.stator/cart-us")) {
            released.stator("up", "--links", "eu,us", "-f", "store.yaml", "--detach")
                    .orFail();
            try (StatorClient inEu = eu.patientClient();
                    StatorClient inUs = us.patientClient();
                    Crowd europeans = new Crowd(inEu, "eu/", random);
                    Crowd americans = new Crowd(inUs, "us/", random)) {
                ExpiringKeys expiring = new ExpiringKeys(inUs, release());
                // Each store in turn misses writes: eu returns upgraded, us first as it was and then upgraded.
                for (Cluster away : List.of(eu, us, upgradedUs)) {
                    away.inProcess("down").orFail();
                    work(List.of(away == eu ? americans : europeans));
                    away.upAgain().orFail();
                    awaitEqual(away == eu ? americans : europeans, inEu, inUs);

                    work(List.of(europeans, americans));
                    awaitEqual(europeans, inEu, inUs);
                    awaitEqual(americans, inEu, inUs);
                    if (release().hasPatches()) {
                        assertMergesPatches(inEu, inUs);
                    }
                    eu.awaitLink("InStep");
                    us.awaitLink("InStep");
                    if (release().hasRenewals()) {
                        expiring.renew(inEu);
                        expiring.awaitRenewed(inUs);
                    } else if (away != upgradedUs) {
                        expiring.assertRefusesRenewals(eu, 0);
                    }
                }
                expiring.renew(inEu);
                expiring.awaitRenewed(inUs);
                expiring.renew(inUs);
                expiring.awaitRenewed(inEu);

                assertThat(europeans.violations()).isEmpty();
                assertThat(americans.violations()).isEmpty();
                assertThat(tally.notDone()).isEmpty();
            }
        }
    }

    /** A crowd sends each write to an owner. These go to one node, which does not own all of the keys. */
    private void assertForwardsWrites(StatorClient writer, StatorClient reader) throws InterruptedException {
        for (int i = 0; i < 20; i++) {
            Key key = Key.of("forwarded/" + random.nextLong());
            assertThat(writer.blocking().put(key, key.bytes())).isInstanceOf(WriteResult.Written.class);
            Eventually.await("the value of " + key)
                    .untilAsserted(
                            () -> assertThat(ChaosUser.bytesIn(reader.blocking().get(key)))
                                    .containsExactly(key.bytes()));
        }
    }

    /** Flat and nested patches build on those of the other side. Each side is no owner of some of the keys. */
    private void assertMergesPatches(StatorClient one, StatorClient other) throws Exception {
        List<Key> keys =
                random.longs(12).mapToObj(number -> Key.of("object/" + number)).toList();

        patchAll(keys, one, "{'tea':1,'jam':1,'prefs':{'lang':'en','theme':'dark'}}");
        awaitObjects(keys, other, "{'jam':1,'prefs':{'lang':'en','theme':'dark'},'tea':1}");
        patchAll(keys, other, "{'jam':null,'prefs':{'tz':'CET'}}");
        awaitObjects(keys, one, "{'prefs':{'lang':'en','theme':'dark','tz':'CET'},'tea':1}");
        patchAll(keys, one, "{'tea':2,'prefs':{'theme':null}}");
        awaitObjects(keys, other, "{'prefs':{'lang':'en','tz':'CET'},'tea':2}");
    }

    private static void patchAll(List<Key> keys, StatorClient client, String json) throws InterruptedException {
        for (Key key : keys) {
            assertThat(client.blocking().patch(key, json.replace('\'', '"'))).isInstanceOf(WriteResult.Written.class);
        }
    }

    private static void awaitObjects(List<Key> keys, StatorClient client, String json) throws IOException {
        JsonNode expected = JSON.readTree(json.replace('\'', '"'));
        for (Key key : keys) {
            Eventually.await("the object of " + key)
                    .untilAsserted(
                            () -> assertThat(ChaosUser.bytesIn(client.blocking().get(key)))
                                    .map(JSON::readTree)
                                    .containsExactly(expected));
        }
    }

    /** Nodes of a release without batches get single requests. */
    private void assertBatches(StatorClient writer, StatorClient reader) throws InterruptedException {
        Map<Key, byte[]> values = new HashMap<>();
        random.longs(300).mapToObj(number -> Key.of("batched/" + number)).forEach(key -> values.put(key, key.bytes()));

        assertThat(writer.blocking().putAll(values).values()).hasOnlyElementsOfType(WriteResult.Written.class);
        Eventually.await("the values of a batch")
                .untilAsserted(() -> reader.blocking()
                        .getAll(values.keySet())
                        .forEach((key, read) ->
                                assertThat(ChaosUser.bytesIn(read)).containsExactly(key.bytes())));
    }

    private void work(List<Crowd> crowds) throws Exception {
        crowds.forEach(crowd -> crowd.start(tally));
        awaitOperations();
        for (Crowd crowd : crowds) {
            crowd.stop();
        }
    }

    private void awaitOperations() {
        long enough = tally.operations() + OPERATIONS_PER_STEP;
        Eventually.await("operations of the users").until(() -> tally.operations() >= enough);
    }

    private static void awaitEqual(Crowd crowd, StatorClient inEu, StatorClient inUs) {
        Eventually.await("the right values in both stores")
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(crowd.atLast(Map.of("eu", inEu, "us", inUs))).isEmpty());
    }
}
