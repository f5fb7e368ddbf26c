package dev.stator.cli.backup.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.backup.format.Header;
import dev.stator.cli.data.KeyPages;
import dev.stator.cli.data.ListingFailed;
import dev.stator.cli.text.PrintableText;
import dev.stator.client.Answer;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A store that is backed up.
 *
 * @param ranges into how many ranges it divides its lists; 1 if it runs a release without segments
 * @param hasSums whether the node that was asked lists the sums of keys
 * @param valueBytesMax its limit for one value
 */
@ForReleasesWithout({Addition.LIST_SEGMENTS, Addition.LIST_SUMS})
public record Source(
        StatorClient client, String name, String clusterId, int ranges, boolean hasSums, long valueBytesMax) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long SIBLING_BYTES_MIN = 16 << 20;

    /** A page with few values has at most so many keys. One key that lacks its values has them all read. */
    private static final int COMPARED_KEYS_MAX = 4_000;

    /** Asks the store what it is. */
    public static Source of(StatorClient client) throws IOException {
        JsonNode store = description(client);
        boolean hasSums =
                answer(client, "/v1/keys?limit=1&segment=0/1&sums=true").status() != 400;
        boolean hasSegments =
                hasSums || answer(client, "/v1/keys?limit=1&segment=0/1").status() != 400;
        int ranges =
                Math.min(Header.RANGES_MAX, store.at("/settings/partitions").asInt(1));
        return new Source(
                client,
                store.path("name").asText(),
                store.path("clusterId").asText(),
                hasSegments ? ranges : 1,
                hasSums,
                store.at("/settings/limits/maxValueBytes").asLong());
    }

    /** Returns the time by the store's clock, or by the command's if the store's release does not tell it. */
    public Instant now() {
        return client.storeTime().orElseGet(Instant::now).truncatedTo(ChronoUnit.MILLIS);
    }

    /** Shows the store's keys to a visitor in the order of the ring, until it returns false. */
    public void forEachKey(Predicate<Key> visitor) throws IOException {
        try {
            for (KeyPages pages = new KeyPages(client, "", false); !pages.isEnd(); ) {
                for (String line : pages.take()) {
                    if (!visitor.test(KeyPages.key(line))) {
                        return;
                    }
                }
            }
        } catch (ListingFailed e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /**
     * Names the unreachable nodes if they are at least W: only then can a write be on them alone. The ring also lists
     * the nodes that have left it and the disks that were replaced, and these hold nothing.
     */
    public Optional<String> absentWriteQuorum() throws IOException {
        StatorClient.Fetched fetched = fetch(client, "/v1/ring");
        if (fetched instanceof StatorClient.Nothing nothing) {
            return Optional.of("the ring cannot be read (" + PrintableText.all(nothing.reason())
                    + ") and nodes may have been unreachable");
        }
        Answer answer = ((StatorClient.Page) fetched).answer();
        JsonNode ring = JSON.readTree(answer.status() == 200 ? answer.text() : "{}");
        List<String> absent = new ArrayList<>();
        for (JsonNode member : ring.path("members")) {
            boolean hasLeft = member.path("state").asText().equals("LEFT");
            if (!hasLeft && !member.path("reachable").asBoolean()) {
                absent.add(PrintableText.all(member.path("name").asText()));
            }
        }
        return absent.isEmpty() || absent.size() < ring.path("w").asInt()
                ? Optional.empty()
                : Optional.of("nodes were unreachable (" + String.join(", ", absent) + ") and W is "
                        + ring.path("w").asInt());
    }

    static JsonNode description(StatorClient client) throws IOException {
        Answer answer = answer(client, "/v1/store");
        if (answer.status() != 200) {
            throw new IOException(
                    "the store refused the request for its settings: " + PrintableText.all(answer.reason()));
        }
        return JSON.readTree(answer.body());
    }

    private static Answer answer(StatorClient client, String path) throws IOException {
        StatorClient.Fetched fetched = fetch(client, path);
        if (fetched instanceof StatorClient.Nothing nothing) {
            throw new IOException("the store does not answer: " + PrintableText.all(nothing.reason()));
        }
        return ((StatorClient.Page) fetched).answer();
    }

    private static StatorClient.Fetched fetch(StatorClient client, String path) throws IOException {
        try {
            return client.blocking().fetch(path);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** A page may be one key in base64. A store takes one more value while the siblings are below their limit. */
    public long pageBytesMax() {
        return (Math.max(4 * valueBytesMax, SIBLING_BYTES_MIN) + valueBytesMax) * 4 / 3;
    }

    /** @param after the cursor of a checkpoint; empty at the start of the range */
    public KeyPages pages(int range, int count, String after) {
        return new KeyPages(client, path(range, count), after);
    }

    /**
     * The same with sums. A node of an older release sends all values instead, and no sums.
     *
     * @param valuesSince empty for all values
     */
    public KeyPages pagesWithSums(int range, int count, String after, Optional<Instant> valuesSince) {
        String options =
                "&sums=true" + valuesSince.map(time -> "&valuesSince=" + time).orElse("");
        int limit = valuesSince.isPresent() ? COMPARED_KEYS_MAX : KeyPages.LIMIT_DEFAULT;
        return new KeyPages(client, path(range, count), options, limit, after);
    }

    private String path(int range, int count) {
        String scope = count == 1 && ranges == 1 ? "" : "&segment=" + range + "/" + count + "&allReplicas=true";
        return "/v1/keys?values=true" + scope;
    }
}
