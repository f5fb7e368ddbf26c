package dev.stator.e2e.large;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;

/**
 * One node as {@code cluster.json} describes it, and what its admin port tells.
 *
 * @param pid 0 while the node has no process
 */
public record Node(String name, long pid, String url, String admin, Path data) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns an empty object if the node does not answer. */
    JsonNode status() throws IOException {
        return JSON.readTree(AdminPage.read(admin + "/status").orElse("{}"));
    }

    boolean isReady() {
        return AdminPage.read(admin + "/readyz").isPresent();
    }

    /** Returns no samples if the node does not answer. */
    public Metrics metrics() {
        return new Metrics(AdminPage.read(admin + "/metrics").orElse(""));
    }
}
