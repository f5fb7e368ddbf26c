package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.client.ReadResult;
import dev.stator.client.Sibling;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens data directories that released versions have written. The folder {@code released} has an archive per version,
 * with a folder per cluster: {@code store.yaml}; {@code data}, the directory as {@code stator down} left it; and {@code
 * keys.json}, every key with its values in hexadecimal, or the SHA-256 of a value. A deleted key has no values.
 * A cluster may also have {@code export.jsonl.zst}, as {@code stator export} wrote it.
 */
@Tag("faults")
class ReleasedFormatsIT {
    private static final Path RELEASED = Path.of("src", "test", "resources", "released");
    private static final HexFormat HEX = HexFormat.of();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"18b957b", "4f0c7bd", "139007c"})
    void keysOfEveryReleasedVersionKeepTheirValues(String version) throws Exception {
        unpack(version);

        for (String name : List.of("sib", "lww")) {
            Path folder = directory.resolve(name);
            try (Cluster cluster = Cluster.up(folder, Files.readString(folder.resolve("store.yaml")))) {
                assertThat(differences(cluster, expectedIn(folder))).as(name).isEmpty();
            }
        }
    }

    @Test
    void exportOfAReleasedVersionRestoresEveryKey() throws Exception {
        unpack("139007c");

        try (Cluster cluster = Cluster.up(directory, "")) {
            cluster.stator("import", "sib/export.jsonl.zst").orFail();

            assertThat(differences(cluster, expectedIn(directory.resolve("sib"))))
                    .isEmpty();
        }
    }

    private void unpack(String version) {
        Path archive = RELEASED.resolve(version + ".tar.xz").toAbsolutePath();
        Shell.in(directory).bash("tar -xf '" + archive + "'", 60).orFail();
    }

    private static JsonNode expectedIn(Path folder) throws IOException {
        JsonNode expected =
                new ObjectMapper().readTree(folder.resolve("keys.json").toFile());
        assertThat(expected).isNotEmpty();
        return expected;
    }

    /** Asks each node for its share of the keys. */
    private static Map<String, String> differences(Cluster cluster, JsonNode expected) throws InterruptedException {
        Map<String, String> differences = new TreeMap<>();
        List<Cluster.Node> nodes = cluster.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            int share = i;
            try (StatorClient client = cluster.clientOf(nodes.get(i))) {
                for (String key : keys(expected)) {
                    if (Math.floorMod(key.hashCode(), nodes.size()) == share) {
                        ReadResult read = client.blocking().get(Key.of(key));
                        if (!isAsItWas(read, expected.get(key))) {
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

    private static boolean isAsItWas(ReadResult read, JsonNode expected) {
        if (read instanceof ReadResult.Found found) {
            boolean isSameType =
                    !expected.has("type") || expected.get("type").asText().equals(found.contentType());
            boolean isSameValue = expected.has("sha256")
                    ? expected.get("sha256").asText().equals(sha256(found.value()))
                    : values(expected).equals(List.of(HEX.formatHex(found.value())));
            return isSameType && isSameValue;
        }
        if (read instanceof ReadResult.Siblings siblings) {
            List<String> versions = siblings.versions().stream()
                    .map(Sibling::value)
                    .map(HEX::formatHex)
                    .sorted()
                    .toList();
            return values(expected).equals(versions);
        }
        return read instanceof ReadResult.NotFound
                && expected.has("values")
                && values(expected).isEmpty();
    }

    private static List<String> values(JsonNode expected) {
        List<String> values = new ArrayList<>();
        expected.path("values").forEach(value -> values.add(value.asText()));
        return values.stream().sorted().toList();
    }

    private static String sha256(byte[] value) {
        try {
            return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(value));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
