package dev.stator.e2e.large;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.client.StatorClient;
import java.io.IOException;
import java.util.List;

/** Lists keys page by page, and counts them. */
final class Listing {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final StatorClient client;
    private final String prefix;
    private String after = "";
    private long keys;
    private long pages;

    /** @param prefix needs no escaping; empty for all keys */
    Listing(StatorClient client, String prefix) {
        this.client = client;
        this.prefix = prefix.isEmpty() ? "" : "&prefix=" + prefix;
    }

    /** Fetches a page, and returns whether another one follows. After the last page the list begins again. */
    boolean fetchPage() throws IOException, InterruptedException {
        StatorClient.Fetched fetched = client.blocking().fetch("/v1/keys?values=false" + prefix + after);
        if (!(fetched instanceof StatorClient.Page page)) {
            throw new JobFailure("a page of keys got no answer: " + fetched);
        }
        if (page.answer().status() != 200) {
            throw new JobFailure("a page of keys was refused: " + page.answer().text());
        }
        List<String> lines = page.answer().text().lines().toList();
        JsonNode cursor =
                JSON.readTree(lines.isEmpty() ? "{}" : lines.getLast()).path("after");
        after = cursor.isTextual() ? "&after=" + cursor.asText() : "";
        keys += lines.size() - (cursor.isTextual() ? 1 : 0);
        pages++;
        return cursor.isTextual();
    }

    long keys() {
        return keys;
    }

    long pages() {
        return pages;
    }
}
