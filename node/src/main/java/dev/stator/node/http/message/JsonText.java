package dev.stator.node.http.message;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.stator.node.version.FieldObject;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;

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

    public JsonText quoted(String content) {
        text.append('"').append(escaped(content)).append('"');
        return this;
    }

    /** Also escapes the line breaks of Unicode, which JSON allows, and at which some readers cut lines. */
    public static String escaped(String content) {
        StringBuilder escaped = new StringBuilder(content.length());
        JsonStringEncoder.getInstance().quoteAsString(content, escaped);
        return escaped.toString()
                .replace("\u0085", "\\u0085")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
    }

    /**
     * Appends the field {@code versions} to an object that has other fields.
     *
     * @param versions the values of the state
     */
    public void versions(KeyState state, List<Version> versions, boolean withNames) {
        FieldObject object = state.hasFields() ? new FieldObject(state) : null;
        text.append(",\"versions\":[");
        for (int i = 0; i < versions.size(); i++) {
            Sibling sibling = versions.get(i).sibling();
            text.append(i == 0 ? "{" : ",{");
            if (withNames) {
                text.append("\"version\":\"").append(sibling.identity()).append("\",");
            }
            describe(sibling);
            if (object != null && object.is(versions.get(i))) {
                text.append(membersOf(object));
            }
            value(sibling);
            text.append('}');
        }
        text.append(']');
    }

    private void describe(Sibling sibling) {
        text.append("\"contentType\":");
        quoted(sibling.contentType());
        text.append(",\"lastModified\":\"").append(Instant.ofEpochMilli(sibling.time()));
        if (sibling.expires() != Sibling.NEVER) {
            text.append("\",\"expires\":\"").append(Instant.ofEpochMilli(sibling.expires()));
        }
        text.append('"');
    }

    /** The further members of a version that is an object, each behind a comma. */
    public static String membersOf(FieldObject object) {
        StringJoiner expiries = new StringJoiner(",", ",\"fieldExpires\":{", "}").setEmptyValue("");
        object.fieldExpiries()
                .forEach((name, expires) -> expiries.add('"' + name + "\":\"" + Instant.ofEpochMilli(expires) + '"'));
        return ",\"fields\":true" + expiries;
    }

    private void value(Sibling sibling) {
        text.append(",\"value\":\"");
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
