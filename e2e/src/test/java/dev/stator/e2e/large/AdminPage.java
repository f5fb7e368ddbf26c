package dev.stator.e2e.large;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads from a node's admin port. It stands here because the benchmark is compiled without the tests. */
public final class AdminPage {
    private static final int TIMEOUT_MILLIS = 5_000;

    private AdminPage() {}

    /** Returns nothing if the node does not answer, or not with 200. */
    public static Optional<String> read(String url) {
        try {
            URLConnection connection = URI.create(url).toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            try (InputStream answer = connection.getInputStream()) {
                return Optional.of(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
