package dev.stator.cli.data;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.client.Answer;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Lists the keys of a store, page by page, as JSON Lines of {@code GET /v1/keys}. The next page is fetched while the
 * caller works on the present one.
 */
public final class KeyPages {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TRIES_MAX = 6;
    private static final long FIRST_PAUSE_MILLIS = 200;

    private final StatorClient client;
    private final String path;
    private String after = "";
    private boolean isEnd;
    private CompletableFuture<StatorClient.Fetched> next;

    /** @param prefix of the wanted keys; empty for all */
    public KeyPages(StatorClient client, String prefix, boolean withValues) {
        this.client = client;
        this.path = "/v1/keys?prefix=" + encoded(prefix) + (withValues ? "&values=true" : "");
        this.next = client.fetch(path);
    }

    /** What is written for each key. */
    public enum Format {
        NAMES,
        JSON,
        EXPORT;

        private String of(String line, long number, boolean isLast) throws IOException {
            return switch (this) {
                case NAMES -> KeyNames.of(key(line));
                case JSON -> Shown.json(line);
                case EXPORT -> Shown.json(ExportMarks.marked(line, number, isLast));
            };
        }
    }

    /**
     * Writes a line for each key, a page at a time, and returns their number.
     *
     * @param show gets a line to show, now and then
     */
    public long copy(Format format, OutputStream file, Consumer<String> show)
            throws ListingFailed, IOException, InterruptedException {
        ProgressLine progress = new ProgressLine(show);
        OutputStream out = new BufferedOutputStream(file, 1 << 16);
        long count = 0;
        Deque<String> lines = new ArrayDeque<>();
        while (!isEnd) {
            lines.addAll(take());
            int held = format == Format.EXPORT && !isEnd ? 1 : 0; // the last key, if all further pages are empty
            while (lines.size() > held) {
                String line = lines.remove();
                count++;
                out.write((format.of(line, count, lines.isEmpty()) + "\n").getBytes(StandardCharsets.UTF_8));
            }
            out.flush(); // the next page may take a while
            progress.show(count, Optional.empty());
        }
        return count;
    }

    /** Returns whether the last page has been taken. */
    public boolean isEnd() {
        return isEnd;
    }

    /**
     * Takes a page: one line for each key, perhaps none.
     *
     * @throws ListingFailed if the store does not answer, or refuses
     */
    public List<String> take() throws ListingFailed, IOException, InterruptedException {
        Answer page = page();
        List<String> lines = new ArrayList<>(page.text().lines().toList());
        String last = lines.isEmpty() ? "" : lines.get(lines.size() - 1);
        isEnd = !last.startsWith("{\"after\"");
        if (!isEnd) {
            lines.remove(lines.size() - 1);
            after = "&after=" + encoded(JSON.readTree(last).path("after").asText());
            next = client.fetch(path + after);
        }
        return lines;
    }

    private Answer page() throws ListingFailed, InterruptedException {
        String reason = "";
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            StatorClient.Fetched fetched = next.join();
            if (fetched instanceof StatorClient.Page page) {
                if (page.answer().status() == 200) {
                    return page.answer();
                }
                throw new ListingFailed(Shown.all(page.answer().reason()));
            }
            reason = ((StatorClient.Nothing) fetched).reason();
            Thread.sleep(FIRST_PAUSE_MILLIS << tries);
            next = client.fetch(path + after);
        }
        throw new ListingFailed(reason);
    }

    /** Reads the key of a line. */
    static Key key(String line) throws IOException {
        return new JsonFields(JSON.readTree(line)).key();
    }

    /** Percent-encodes a key, for a path or a query. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }
}
