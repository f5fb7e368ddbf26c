package dev.stator.e2e.large;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * One node as {@code cluster.json} describes it, and what its admin port tells.
 *
 * @param pid 0 while the node has no process
 */
record Node(String name, long pid, String url, String admin) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ADMIN_MILLIS = 5_000;

    /** Returns an empty object if the node does not answer. */
    JsonNode status() throws IOException {
        return JSON.readTree(page("/status").orElse("{}"));
    }

    /** Returns no samples if the node does not answer. */
    Metrics metrics() {
        return new Metrics(page("/metrics").orElse(""));
    }

    private Optional<String> page(String path) {
        try {
            URLConnection connection = URI.create(admin + path).toURL().openConnection();
            connection.setConnectTimeout(ADMIN_MILLIS);
            connection.setReadTimeout(ADMIN_MILLIS);
            try (InputStream answer = connection.getInputStream()) {
                return Optional.of(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
