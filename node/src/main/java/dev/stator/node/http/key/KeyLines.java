package dev.stator.node.http.key;

import dev.stator.node.http.message.Body;
import dev.stator.node.http.message.JsonText;
import dev.stator.node.message.Reply;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Writes keys as JSON Lines (docs/API.md). One page. */
final class KeyLines {

    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
    private final JsonText text = new JsonText();

    private KeyLines() {}

    /** @param cursor of the next page, for the last line */
    static Body body(List<Reply.KeyRecord> keys, boolean withValues, Optional<String> cursor) {
        KeyLines lines = new KeyLines();
        keys.forEach(key -> lines.add(key, withValues));
        cursor.ifPresent(next -> lines.text.raw("{\"after\":\"").raw(next).raw("\"}\n"));
        return lines.text.body();
    }

    private void add(Reply.KeyRecord key, boolean withValues) {
        List<Version> versions = key.state().values();
        long size = 0;
        long newest = 0;
        for (Version version : versions) {
            size += version.sibling().size();
            newest = Math.max(newest, version.sibling().time());
        }
        name(key.key());
        text.raw(",\"size\":").raw(size);
        text.raw(",\"lastModified\":\"").raw(Instant.ofEpochMilli(newest));
        text.raw("\",\"siblings\":").raw(versions.size());
        if (withValues) {
            text.versions(versions, false);
        }
        text.raw("}\n");
    }

    private void name(Key key) {
        try {
            String name = utf8.decode(ByteBuffer.wrap(key.bytes())).toString();
            text.raw("{\"key\":");
            text.quoted(name);
        } catch (CharacterCodingException e) {
            text.raw("{\"keyBase64\":\"").raw(Base64.getEncoder().encodeToString(key.bytes()));
            text.raw('"');
        }
    }
}
