package dev.stator.cli.data;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.formats.ExportMarks;
import dev.stator.cli.formats.JsonFields;
import dev.stator.cli.text.KeyNames;
import dev.stator.cli.text.PrintableText;
import dev.stator.cli.text.ProgressLine;
import dev.stator.client.Answer;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * Lists the keys of a store, page by page, as JSON Lines of {@code GET /v1/keys}. The next page is fetched while the
 * caller works on the present one. The client has checked that a page is whole and comes from a node.
 */
public final class KeyPages {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final byte[] CURSOR_START = "{\"after\"".getBytes(StandardCharsets.UTF_8);

    /** After a longer page, which has a large key, the next one is not fetched ahead. */
    private static final int AHEAD_BYTES_MAX = 4 << 20;

    /**
     * Replicas that send no values read as many keys as the limit names, however few fit into the page. So the limit
     * follows the size of the last page's keys, and asks for about this many bytes.
     */
    private static final long PAGE_BYTES = 1 << 20;

    public static final int LIMIT_DEFAULT = 1_000;

    private final StatorClient client;
    private final String path;
    private final String options;
    private final int limitMax;
    private String after;
    private long limit;
    private boolean isEnd;
    private boolean mustBeComplete;
    private Optional<String> incomplete = Optional.empty();
    private Optional<String> unfinishedImport = Optional.empty();
    private Optional<CompletableFuture<StatorClient.Fetched>> ahead;

    /** @param prefix of the wanted keys; empty for all */
    public KeyPages(StatorClient client, String prefix, boolean withValues) {
        this(client, "/v1/keys?prefix=" + encoded(prefix) + (withValues ? "&values=true" : ""), "");
    }

    /**
     * @param path of the first page, with a query
     * @param after the {@link #cursor} of an earlier list with that path; empty to begin at its start
     */
    public KeyPages(StatorClient client, String path, String after) {
        this(client, path, "", LIMIT_DEFAULT, after);
    }

    /**
     * @param options more of the query; a page is fetched again without them if its node does not know them
     * @param limitMax of the keys of a page
     */
    public KeyPages(StatorClient client, String path, String options, int limitMax, String after) {
        this.client = client;
        this.path = path;
        this.options = options;
        this.limitMax = limitMax;
        this.limit = limitMax;
        this.after = after;
        this.ahead = Optional.of(client.fetch(nextPath(options)));
    }

    /**
     * The lines of a page, without its cursor.
     *
     * @param length how many bytes of the body they have
     * @param incomplete the node's reason why the page may lack acknowledged keys
     */
    public record Page(byte[] body, int length, int keys, Optional<String> incomplete) {}

    /** What is written for each key. */
    public enum Format {
        NAMES,
        JSON,
        EXPORT;

        private String of(String line, long number, boolean isLast) throws IOException {
            return switch (this) {
                case NAMES -> KeyNames.of(key(line));
                case JSON -> PrintableText.json(line);
                case EXPORT -> PrintableText.json(ExportMarks.marked(line, number, isLast));
            };
        }
    }

    /**
     * Writes a line for each key, a page at a time, and returns their number. An export that may lack keys gets no mark
     * of its end, so that an import warns of it.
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
                boolean isLast = lines.isEmpty() && incomplete.isEmpty();
                out.write((format.of(line, count, isLast) + "\n").getBytes(StandardCharsets.UTF_8));
            }
            out.flush(); // the next page may take a while
            progress.show(count, Optional.empty());
        }
        return count;
    }

    /** From now on a page that may lack keys fails the list. */
    public void requireComplete() {
        mustBeComplete = true;
    }

    /** Returns the first reason why the pages that were taken may lack keys. */
    public Optional<String> incomplete() {
        return incomplete;
    }

    /** Names the first key among the pages that were taken whose import has begun and not ended. */
    public Optional<String> unfinishedImport() {
        return unfinishedImport;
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
        Page page = takeBytes();
        return new String(page.body(), 0, page.length(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /** The same as {@link #take}, without decoding the lines. */
    public Page takeBytes() throws ListingFailed, IOException, InterruptedException {
        Answer answer = answer(ahead.orElseGet(() -> client.fetch(nextPath(options))));
        if (!options.isEmpty() && answer.refusesUnknownParameter()) {
            answer = answer(client.fetch(nextPath("")));
        }
        if (answer.status() != 200) {
            throw new ListingFailed(PrintableText.all(answer.reason()), answer.refusesUnknownParameter());
        }
        Optional<String> gap = Optional.of(PrintableText.all(answer.header("Stator-Incomplete")))
                .filter(reason -> !reason.isEmpty());
        if (mustBeComplete && gap.isPresent()) {
            throw new ListingFailed(gap.get());
        }
        incomplete = incomplete.or(() -> gap);
        byte[] body = answer.body();
        unfinishedImport = unfinishedImport.isPresent() ? unfinishedImport : UnfinishedImports.firstIn(body);
        int lines = 0;
        int last = 0;
        for (int i = 0; i < body.length - 1; i++) {
            if (body[i] == '\n') {
                lines++;
                last = i + 1;
            }
        }
        int startEnd = Math.min(body.length, last + CURSOR_START.length);
        isEnd = !Arrays.equals(body, last, startEnd, CURSOR_START, 0, CURSOR_START.length);
        if (isEnd) {
            return new Page(body, body.length, body.length == 0 ? 0 : lines + 1, gap);
        }
        after = JSON.readTree(body, last, body.length - last).path("after").asText();
        limit = lines == 0 ? limit : Math.min(limitMax, Math.max(1, PAGE_BYTES * lines / last));
        ahead = body.length > AHEAD_BYTES_MAX ? Optional.empty() : Optional.of(client.fetch(nextPath(options)));
        return new Page(body, last, lines, gap);
    }

    /** Returns the cursor behind the pages that were taken; nothing at the end. */
    public Optional<String> cursor() {
        return isEnd ? Optional.empty() : Optional.of(after);
    }

    private static Answer answer(CompletableFuture<StatorClient.Fetched> asked)
            throws ListingFailed, InterruptedException {
        StatorClient.Fetched fetched;
        try {
            fetched = asked.get(); // unlike join, an interrupt ends it
        } catch (ExecutionException e) {
            throw new IllegalStateException("the answer cannot be read", e.getCause());
        }
        if (fetched instanceof StatorClient.Nothing nothing) {
            throw new ListingFailed(PrintableText.all(nothing.reason()));
        }
        return ((StatorClient.Page) fetched).answer();
    }

    private String nextPath(String more) {
        return path
                + more
                + (after.isEmpty() ? "" : "&after=" + encoded(after))
                + (limit != LIMIT_DEFAULT ? "&limit=" + limit : "");
    }

    /** Reads the key of a line. */
    public static Key key(String line) throws IOException {
        return new JsonFields(JSON.readTree(line)).key();
    }

    /** Percent-encodes a key, for a path or a query. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }
}
