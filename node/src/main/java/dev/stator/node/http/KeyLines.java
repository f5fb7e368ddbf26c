package dev.stator.node.http;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.stator.node.message.Reply;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Writes keys as JSON Lines (docs/API.md). One page. */
final class KeyLines {
    /** A smaller value is copied, since each part of a body is sent on its own. */
    private static final int PART_BYTES_MIN = 16 << 10;

    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
    private final StringBuilder text = new StringBuilder();
    private final List<Body.Part> parts = new ArrayList<>();

    private KeyLines() {}

    /** @param cursor of the next page, for the last line */
    static Body body(List<Reply.KeyRecord> keys, boolean withValues, Optional<String> cursor) {
        KeyLines lines = new KeyLines();
        keys.forEach(key -> lines.add(key, withValues));
        cursor.ifPresent(next -> lines.text.append("{\"after\":\"").append(next).append("\"}\n"));
        lines.endPart();
        return Body.of(lines.parts);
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
        text.append(",\"size\":").append(size);
        text.append(",\"lastModified\":\"").append(Instant.ofEpochMilli(newest));
        text.append("\",\"siblings\":").append(versions.size());
        if (withValues) {
            text.append(",\"versions\":[");
            for (int i = 0; i < versions.size(); i++) {
                text.append(i == 0 ? "" : ",");
                version(versions.get(i).sibling());
            }
            text.append(']');
        }
        text.append("}\n");
    }

    private void name(Key key) {
        try {
            String name = utf8.decode(ByteBuffer.wrap(key.bytes())).toString();
            text.append("{\"key\":");
            quoted(name);
        } catch (CharacterCodingException e) {
            text.append("{\"keyBase64\":\"").append(Base64.getEncoder().encodeToString(key.bytes()));
            text.append('"');
        }
    }

    /** Also escapes the line breaks of Unicode, which JSON allows, and at which some readers cut lines. */
    private void quoted(String content) {
        text.append('"');
        int from = text.length();
        JsonStringEncoder.getInstance().quoteAsString(content, text);
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == 0x85 || c == 0x2028 || c == 0x2029) {
                text.replace(i, i + 1, "\\u" + HexFormat.of().toHexDigits(c));
            }
        }
        text.append('"');
    }

    private void version(Sibling sibling) {
        text.append("{\"contentType\":");
        quoted(sibling.contentType());
        text.append(",\"lastModified\":\"").append(Instant.ofEpochMilli(sibling.time()));
        if (sibling.expires() != Sibling.NEVER) {
            text.append("\",\"expires\":\"").append(Instant.ofEpochMilli(sibling.expires()));
        }
        text.append("\",\"value\":\"");
        if (sibling.size() < PART_BYTES_MIN) {
            text.append(Base64.getEncoder().encodeToString(sibling.bytes()));
        } else {
            endPart();
            parts.add(new Body.Part(sibling.content(), true));
        }
        text.append("\"}");
    }

    private void endPart() {
        parts.add(Body.Part.of(text.toString().getBytes(StandardCharsets.UTF_8)));
        text.setLength(0);
    }
}
