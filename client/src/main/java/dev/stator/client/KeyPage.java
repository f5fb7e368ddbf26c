package dev.stator.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.ring.Key;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One page of {@code GET /v1/keys}.
 *
 * @param cursor of the next page; empty at the end
 * @param incomplete the node's reason why the page may lack keys
 */
record KeyPage(List<ListedKey> keys, Optional<String> cursor, Optional<String> incomplete) {
    static String path(Optional<Key> prefix, boolean withValues, Optional<String> cursor) {
        return "/v1/keys?values=" + withValues
                + prefix.map(key -> "&prefix=" + KeyPath.encoded(key)).orElse("")
                + cursor.map(after -> "&after=" + after).orElse("");
    }

    /** @throws ListingException if the answer is no page */
    static KeyPage of(StatorClient.Fetched fetched) {
        if (fetched instanceof StatorClient.Nothing nothing) {
            throw new ListingException(nothing.reason());
        }
        Answer answer = ((StatorClient.Page) fetched).answer();
        if (answer.status() != 200) {
            throw new ListingException(ProblemReader.of(answer));
        }
        List<ListedKey> keys = new ArrayList<>();
        Optional<String> cursor = Optional.empty();
        try {
            for (JsonNode line : Results.JSON
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(answer.body())
                    .readAll()) {
                if (line.has("after")) {
                    cursor = Optional.of(line.get("after").asText());
                } else {
                    keys.add(key(line));
                }
            }
        } catch (JsonProcessingException e) {
            throw new ListingException("the keys cannot be read: " + e.getOriginalMessage());
        } catch (IOException | DateTimeException | IllegalArgumentException e) {
            throw new ListingException("the keys cannot be read: " + e.getMessage());
        }
        String incomplete = answer.header("stator-incomplete");
        return new KeyPage(keys, cursor, incomplete.isEmpty() ? Optional.empty() : Optional.of(incomplete));
    }

    private static ListedKey key(JsonNode line) throws IOException {
        List<ListedKey.Version> versions = new ArrayList<>();
        for (JsonNode version : line.path("versions")) {
            versions.add(new ListedKey.Version(
                    version.path("contentType").asText(),
                    Instant.parse(version.path("lastModified").asText()),
                    version.hasNonNull("expires")
                            ? Optional.of(Instant.parse(version.get("expires").asText()))
                            : Optional.empty(),
                    version.path("value").binaryValue()));
        }
        return new ListedKey(
                line.has("keyBase64")
                        ? Key.of(line.get("keyBase64").binaryValue())
                        : Key.of(line.path("key").asText()),
                line.path("size").asLong(),
                Instant.parse(line.path("lastModified").asText()),
                line.path("siblings").asInt(),
                versions);
    }
}
