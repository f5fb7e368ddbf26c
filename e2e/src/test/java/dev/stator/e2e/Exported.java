package dev.stator.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads all keys of a store, to compare it with another. */
final class Exported {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Exported() {}

    /** Returns the types and values of each key's versions, and whether they expire. */
    static Map<String, String> keys(Cluster cluster) throws IOException {
        Map<String, String> keys = new TreeMap<>();
        for (String line : cluster.inProcess("export").orFail().out().lines().toList()) {
            JsonNode entry = JSON.readTree(line);
            List<String> versions = new ArrayList<>();
            for (JsonNode version : entry.path("versions")) {
                versions.add(version.path("contentType").asText() + " "
                        + version.path("value").asText() + (version.has("expires") ? " expires" : ""));
            }
            String key = entry.has("key")
                    ? entry.path("key").asText()
                    : "base64:" + entry.path("keyBase64").asText();
            keys.put(key, versions.stream().sorted().collect(Collectors.joining(", ")));
        }
        return keys;
    }
}
