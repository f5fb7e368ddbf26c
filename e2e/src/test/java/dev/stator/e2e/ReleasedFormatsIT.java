package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.cli.InProcessCommand;
import dev.stator.client.ReadResult;
import dev.stator.client.Sibling;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens data directories that released versions have written. The folder {@code released} has an archive per version,
 * with a folder per cluster: {@code store.yaml}; {@code data}, the directory as {@code stator down} left it; and {@code
 * keys.json}, every key with its values in hexadecimal, or the SHA-256 of a value. A deleted key has no values.
 * The field {@code expires} of a key maps each value with a TTL to its expiry time. A patched key has {@code object}
 * and {@code fieldExpires}. A cluster may also have {@code export.jsonl.zst}, as {@code stator export} wrote it, and
 * {@code backups}, as {@code stator backup} wrote it.
 */
@Tag("ci")
class ReleasedFormatsIT {
    private static final Path RELEASED = Path.of("src", "test", "resources", "released");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HexFormat HEX = HexFormat.of();

    /** The header of a read names an expiry time in whole seconds. */
    private static final Duration HEADER_DRIFT = Duration.ofSeconds(1);

    /** A put with a TTL moves the expiry time by as long as the put takes. */
    private static final Duration PUT_DRIFT = Duration.ofMinutes(1);

    private static final Duration ABOUT_NOW = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    @Test
    void keysOfTheLastReleaseKeepTheirValues() throws Exception {
        assertKeysKeepTheirValues(Release.LAST.commit());
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"18b957b", "4f0c7bd", "139007c", "1600f8c", "c6b4fc2", "b46ec85"})
    void keysOfEarlierReleasesKeepTheirValues(String version) throws Exception {
        assertKeysKeepTheirValues(version);
    }

    private void assertKeysKeepTheirValues(String version) throws Exception {
        unpack(version);

        for (String name : List.of("sib", "lww")) {
            Path folder = directory.resolve(name);
            try (Cluster cluster = Cluster.up(folder, Files.readString(folder.resolve("store.yaml")))) {
                assertThat(differences(cluster, expectedIn(folder), HEADER_DRIFT))
                        .as(name)
                        .isEmpty();
                if (Files.exists(folder.resolve("backups/incremental"))) {
                    assertObjectsTakePatches(cluster, expectedIn(folder));
                    assertChainGoesOn(cluster, folder + "/backups");
                }
            }
        }
    }

    @Test
    void exportOfAReleasedVersionRestoresEveryKey() throws Exception {
        unpack("139007c");

        try (Cluster cluster = Cluster.up(directory, Cluster.ONE)) {
            cluster.inProcess("import", directory + "/sib/export.jsonl.zst").orFail();

            assertThat(differences(cluster, expectedIn(directory.resolve("sib")), PUT_DRIFT))
                    .isEmpty();
        }
    }

    @Test
    void backupOfAReleasedVersionIsListedVerifiedAndRestored() throws Exception {
        unpack("1600f8c");
        String backups = directory + "/sib/backups";

        assertThat(InProcessCommand.run("backup", "--to", backups, "--list")
                        .orFail()
                        .out())
                .containsPattern("sib-20261226T205414Z .* full +complete\\b");
        assertThat(InProcessCommand.run("restore", "--from", backups, "--verify")
                        .orFail()
                        .out())
                .contains("272 keys");
        try (Cluster cluster = Cluster.up(directory, Cluster.ONE)) {
            cluster.inProcess("restore", "--from", backups).orFail();

            assertThat(differences(cluster, expectedIn(directory.resolve("sib")), PUT_DRIFT))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "c6b4fc2, full, keys-of-full.json",
        "c6b4fc2, incremental, keys.json",
        "b46ec85, incremental, keys.json",
        "661c68f, incremental, keys.json"
    })
    void eachBackupOfAReleasedChainIsRestored(String version, String name, String keys) throws Exception {
        unpack(version);
        String backups = directory + "/sib/backups";
        JsonNode expected = JSON.readTree(directory.resolve("sib").resolve(keys).toFile());

        try (Cluster cluster = Cluster.up(directory, Cluster.ONE)) {
            cluster.inProcess("restore", "--from", backups, "--name", name).orFail();

            assertThat(differences(cluster, expected, PUT_DRIFT)).isEmpty();
            assertObjectsTakePatches(cluster, expected);
        }
    }

    /** Each object keeps its other fields and members through a patch, and the expiry times of its fields. */
    private static void assertObjectsTakePatches(Cluster cluster, JsonNode expected) throws Exception {
        ObjectNode patched = JSON.createObjectNode();
        try (StatorClient client = cluster.patientClient()) {
            for (String key : keys(expected)) {
                if (expected.get(key).has("object")) {
                    assertThat(client.blocking().patch(Key.of(key), "{\"egg\":1,\"prefs\":{\"font\":9}}"))
                            .isInstanceOf(WriteResult.Written.class);
                    patched.set(key, expected.get(key).deepCopy());
                    patched.get(key)
                            .withObjectProperty("object")
                            .put("egg", 1)
                            .withObjectProperty("prefs")
                            .put("font", 9);
                }
            }
        }
        assertThat(differences(cluster, patched, HEADER_DRIFT)).isEmpty();

        Map<String, JsonNode> exported = new TreeMap<>();
        for (String line : cluster.inProcess("export").orFail().out().lines().toList()) {
            JsonNode entry = JSON.readTree(line);
            exported.put(entry.path("key").asText(), entry.at("/versions/0"));
        }
        Instant soon = Instant.now().plus(ABOUT_NOW);
        for (String key : keys(patched)) {
            assertThat(fieldExpiriesAfter(soon, exported.getOrDefault(key, JSON.missingNode())))
                    .as(key)
                    .isEqualTo(fieldExpiriesAfter(soon, patched.get(key)));
        }
    }

    private static Map<String, Instant> fieldExpiriesAfter(Instant time, JsonNode object) {
        Map<String, Instant> expiries = new TreeMap<>();
        object.path("fieldExpires")
                .properties()
                .forEach(field -> expiries.put(
                        field.getKey(), Instant.parse(field.getValue().asText())));
        expiries.values().removeIf(expiry -> !expiry.isAfter(time));
        return expiries;
    }

    private static void assertChainGoesOn(Cluster cluster, String backups) {
        cluster.inProcess("backup", "--to", backups, "--name", "next").orFail();

        assertThat(InProcessCommand.run("backup", "--to", backups, "--list")
                        .orFail()
                        .out())
                .containsPattern("next .* incremental +complete\\b");
        InProcessCommand.run("restore", "--from", backups, "--name", "next", "--verify")
                .orFail();
    }

    private void unpack(String version) {
        Path archive = RELEASED.resolve(version + ".tar.xz").toAbsolutePath();
        Shell.in(directory).bash("tar -xf '" + archive + "'", 60).orFail();
    }

    private static JsonNode expectedIn(Path folder) throws IOException {
        JsonNode expected = JSON.readTree(folder.resolve("keys.json").toFile());
        assertThat(expected).isNotEmpty();
        return expected;
    }

    /** Asks each node for its share of the keys. */
    private static Map<String, String> differences(Cluster cluster, JsonNode expected, Duration drift)
            throws IOException, InterruptedException {
        Map<String, String> differences = new TreeMap<>();
        List<Cluster.Node> nodes = cluster.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            int share = i;
            try (StatorClient client = cluster.patientClientOf(nodes.get(i))) {
                for (String key : keys(expected)) {
                    if (Math.floorMod(key.hashCode(), nodes.size()) == share) {
                        ReadResult read = client.blocking().get(Key.of(key));
                        if (!isAsItWas(read, expected.get(key), drift)) {
                            differences.put(key, read.toString());
                        }
                    }
                }
            }
        }
        return differences;
    }

    private static List<String> keys(JsonNode expected) {
        List<String> keys = new ArrayList<>();
        expected.fieldNames().forEachRemaining(keys::add);
        return keys;
    }

    /** A value that expires about now may be there or not. */
    private static boolean isAsItWas(ReadResult read, JsonNode expected, Duration drift) throws IOException {
        Instant now = Instant.now();
        return isAsAt(now.minus(ABOUT_NOW), read, expected, drift)
                || isAsAt(now.plus(ABOUT_NOW), read, expected, drift);
    }

    private static boolean isAsAt(Instant time, ReadResult read, JsonNode expected, Duration drift) throws IOException {
        if (expected.has("object")) {
            ObjectNode object = expected.get("object").deepCopy();
            keys(expected.path("fieldExpires")).stream()
                    .filter(field -> !fieldExpiriesAfter(time, expected).containsKey(field))
                    .forEach(object::remove);
            return read instanceof ReadResult.Found found
                    && found.contentType().equals(expected.get("type").asText())
                    && JSON.readTree(found.value()).equals(object);
        }
        List<String> alive = values(expected).stream()
                .filter(value -> expiry(expected, value).map(time::isBefore).orElse(true))
                .toList();
        if (read instanceof ReadResult.Found found) {
            String value = HEX.formatHex(found.value());
            boolean isSameType =
                    !expected.has("type") || expected.get("type").asText().equals(found.contentType());
            boolean isSameValue = expected.has("sha256")
                    ? expected.get("sha256").asText().equals(sha256(found.value()))
                    : alive.equals(List.of(value));
            Optional<Instant> expires =
                    found.expires().map(text -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
            return isSameType && isSameValue && isSame(expires, expiry(expected, value), drift);
        }
        if (read instanceof ReadResult.Siblings siblings) {
            List<String> versions = siblings.versions().stream()
                    .map(Sibling::value)
                    .map(HEX::formatHex)
                    .sorted()
                    .toList();
            return alive.equals(versions)
                    && siblings.versions().stream()
                            .allMatch(each ->
                                    isSame(each.expires(), expiry(expected, HEX.formatHex(each.value())), drift));
        }
        return read instanceof ReadResult.NotFound && expected.has("values") && alive.isEmpty();
    }

    private static List<String> values(JsonNode expected) {
        List<String> values = new ArrayList<>();
        expected.path("values").forEach(value -> values.add(value.asText()));
        return values.stream().sorted().toList();
    }

    private static Optional<Instant> expiry(JsonNode expected, String value) {
        return Optional.ofNullable(expected.path("expires").get(value)).map(time -> Instant.parse(time.asText()));
    }

    private static boolean isSame(Optional<Instant> actual, Optional<Instant> expected, Duration drift) {
        if (actual.isEmpty() || expected.isEmpty()) {
            return actual.equals(expected);
        }
        return Duration.between(actual.get(), expected.get()).abs().compareTo(drift) <= 0;
    }

    private static String sha256(byte[] value) {
        try {
            return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(value));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
