package dev.stator.node.http.key;

import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Body;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.JsonText;
import dev.stator.node.http.message.Refused;
import dev.stator.node.http.message.Target;
import dev.stator.node.kernel.Gateway;
import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.FieldObject;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.node.version.OpaqueText;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * {@code /v1/keys} (docs/reference/API.md): translates a request for a page of keys, and its outcome. A cursor is the
 * {@link OpaqueText} of the list's hash and the place behind which the next page begins. Any thread.
 */
public final class KeyListResource {
    /** The type of the answer, and other names that clients have for it. */
    public static final List<String> MEDIA_TYPES =
            List.of(Headers.JSON_LINES.toString(), "application/jsonl", "application/json", "text/plain");

    private static final int CURSOR_FORMAT = 64; // no format of a context

    private final Gateway gateway;
    private final int partitions;
    private final OpaqueText cursors;
    private final KeyResource keys;

    public KeyListResource(Gateway gateway, StoreSettings settings, KeyResource keys) {
        this.gateway = gateway;
        this.partitions = settings.partitions();
        this.cursors = new OpaqueText("cursor", CURSOR_FORMAT, settings.clusterId());
        this.keys = keys;
    }

    public void get(Target.OfKeys target, int timeout, Consumer<Answer> then) throws Refused {
        KeysQuery.Segment segment = target.segment();
        if (segment.count() > partitions) {
            throw Refused.badRequest("segment: the store has " + partitions
                    + " partitions, so a list has at most as many segments, not " + segment.count());
        }
        KeysQuery.Place from = target.after().isPresent()
                ? place(target.after().get(), hash(target.prefix(), segment))
                : new KeysQuery.Place(segment.firstPartition(partitions), Optional.empty());
        if (from.partition() < segment.firstPartition(partitions)
                || from.partition() >= segment.endPartition(partitions)) {
            throw Refused.badRequest("after: the cursor is outside the segment");
        }
        KeysQuery query = new KeysQuery(
                target.prefix(),
                from,
                target.limit(),
                target.withValues(),
                segment,
                target.asksAllOwners(),
                target.valuesSince());
        gateway.keys(
                query,
                timeout,
                outcome -> then.accept(keys.guarded(false, () -> answer(query, target.withSums(), outcome))));
    }

    private Answer answer(KeysQuery query, boolean withSums, KeysOutcome outcome) {
        return switch (outcome) {
            case KeysOutcome.Page page -> {
                Optional<String> cursor = page.next().map(next -> cursor(next, hash(query.prefix(), query.segment())));
                Body lines = KeyLines.body(page.keys(), query.withValues(), withSums, cursor);
                Answer answer = new Answer(200)
                        .header("content-type", Headers.JSON_LINES)
                        .header(
                                Headers.PAGE_BYTES,
                                Integer.toString(lines.length())); // a proxy may change Content-Length
                page.incomplete().ifPresent(why -> answer.header(Headers.INCOMPLETE, why.replaceAll("[^ -~]", "?")));
                yield answer.body(lines);
            }
            case ReadOutcome.QuorumNotMet notMet ->
                KeyResource.quorumNotMet(notMet).answer();
            case ReadOutcome.Unavailable unavailable ->
                KeyResource.unavailable(unavailable.why(), 0, 0).answer();
        };
    }

    private String cursor(KeysQuery.Place place, long hash) {
        ByteSink sink = cursors.begin().int64(hash).varint(place.partition());
        place.after().ifPresent(key -> sink.raw(key.bytes()));
        return cursors.end(sink);
    }

    private KeysQuery.Place place(String cursor, long hash) throws Refused {
        try {
            ByteSource source = cursors.read(cursor);
            if (source.int64() != hash) {
                throw new MalformedBytesException("the cursor belongs to a list with another prefix or segment");
            }
            int partition = source.count(partitions - 1);
            boolean isAfterKey = source.remaining() > 0;
            return new KeysQuery.Place(
                    partition, isAfterKey ? Optional.of(Key.of(source.raw(source.remaining()))) : Optional.empty());
        } catch (MalformedBytesException e) {
            throw Refused.badRequest("after: " + e.getMessage());
        }
    }

    /** For the whole ring it is the hash of the prefix, which nodes without segments expect. */
    private static long hash(Optional<Key> prefix, KeysQuery.Segment segment) {
        long ofSegment = (long) segment.index() << Integer.SIZE | (segment.count() - 1);
        return prefix.map(key -> WriteIdentity.hash(key.bytes())).orElse(0L) ^ ofSegment;
    }

    /** Writes keys as JSON Lines (docs/reference/API.md). One page. */
    private static final class KeyLines {

        private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
        private final JsonText text = new JsonText();

        private KeyLines() {}

        /** @param cursor of the next page, for the last line */
        static Body body(List<Reply.KeyRecord> keys, boolean withValues, boolean withSums, Optional<String> cursor) {
            KeyLines lines = new KeyLines();
            keys.forEach(key -> lines.add(key, withValues, withSums));
            cursor.ifPresent(next -> lines.text.raw("{\"after\":\"").raw(next).raw("\"}\n"));
            return lines.text.body();
        }

        private void add(Reply.KeyRecord key, boolean withValues, boolean withSums) {
            List<Version> versions = key.state().values();
            text.raw(withSums ? "{\"sum\":\"" + HexFormat.of().toHexDigits(sum(key.state(), versions)) + "\"," : "{");
            name(key.key());
            if (withValues && !key.state().isWhole()) {
                text.raw("}\n");
                return;
            }
            long size = 0;
            long newest = 0;
            for (Version version : versions) {
                size += version.sibling().size();
                newest = Math.max(newest, version.sibling().time());
            }
            text.raw(",\"size\":").raw(size);
            text.raw(",\"lastModified\":\"").raw(Instant.ofEpochMilli(newest));
            text.raw("\",\"siblings\":").raw(versions.size());
            if (withValues) {
                text.versions(key.state(), versions, false);
            }
            text.raw("}\n");
        }

        /** Backups keep these sums: with another formula, the next backup would copy all keys. */
        private static long sum(KeyState state, List<Version> versions) {
            ByteSink sink = new ByteSink(4 * Long.BYTES * versions.size());
            for (Version version : versions) {
                Sibling sibling = version.sibling();
                sink.int64(sibling.identity().bits()).int64(sibling.contentHash());
                sink.int64(sibling.time()).int64(sibling.expires());
            }
            if (state.hasFields()
                    && state.live().stream()
                            .anyMatch(version -> version.sibling().isRenewed())) {
                new FieldObject(state).fieldExpiries().values().forEach(sink::int64); // the object shows only the last
            }
            return WriteIdentity.hash(sink.toByteArray());
        }

        private void name(Key key) {
            try {
                String name = utf8.decode(ByteBuffer.wrap(key.bytes())).toString();
                text.raw("\"key\":");
                text.quoted(name);
            } catch (CharacterCodingException e) {
                text.raw("\"keyBase64\":\"").raw(Base64.getEncoder().encodeToString(key.bytes()));
                text.raw('"');
            }
        }
    }
}
