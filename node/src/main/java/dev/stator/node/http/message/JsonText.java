package dev.stator.node.http.message;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** JSON under construction, for a body that contains values. Large values are encoded only when they are sent. */
public final class JsonText {
    /** A smaller value is copied, since each part of a body is sent on its own. */
    private static final int PART_BYTES_MIN = 16 << 10;

    private final StringBuilder text = new StringBuilder();
    private final List<Body.Part> parts = new ArrayList<>();

    /** Appends text that needs no escapes. */
    public JsonText raw(Object content) {
        text.append(content);
        return this;
    }

    /** Also escapes the line breaks of Unicode, which JSON allows, and at which some readers cut lines. */
    public JsonText quoted(String content) {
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
        return this;
    }

    /** Appends the field {@code versions} to an object that has other fields. */
    public void versions(List<Version> versions, boolean withNames) {
        text.append(",\"versions\":[");
        for (int i = 0; i < versions.size(); i++) {
            Sibling sibling = versions.get(i).sibling();
            text.append(i == 0 ? "{" : ",{");
            if (withNames) {
                text.append("\"version\":\"").append(sibling.identity()).append("\",");
            }
            fields(sibling);
            text.append('}');
        }
        text.append(']');
    }

    private void fields(Sibling sibling) {
        text.append("\"contentType\":");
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
        text.append('"');
    }

    public void append(JsonText other) {
        if (!other.parts.isEmpty()) {
            endPart();
            parts.addAll(other.parts);
        }
        text.append(other.text);
    }

    /** The length in bytes, where the text is ASCII. */
    public int length() {
        return text.length() + Body.of(parts).length();
    }

    public Body body() {
        endPart();
        return Body.of(parts);
    }

    private void endPart() {
        parts.add(Body.Part.of(text.toString().getBytes(StandardCharsets.UTF_8)));
        text.setLength(0);
    }
}
