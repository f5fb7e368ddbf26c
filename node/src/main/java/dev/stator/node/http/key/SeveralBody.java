package dev.stator.node.http.key;

import dev.stator.node.http.message.Body;
import dev.stator.node.http.message.Json;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Creates a body with several versions (docs/API.md). */
final class SeveralBody {
    private SeveralBody() {}

    static Body json(List<Version> values) {
        List<Body.Part> parts = new ArrayList<>();
        for (Version version : values) {
            Sibling sibling = version.sibling();
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("version", sibling.identity().toString());
            entry.put("contentType", sibling.contentType());
            entry.put("lastModified", Instant.ofEpochMilli(sibling.time()).toString());
            if (sibling.expires() != Sibling.NEVER) {
                entry.put("expires", Instant.ofEpochMilli(sibling.expires()).toString());
            }
            entry.put("size", sibling.size());
            String object = new String(Json.bytes(entry), StandardCharsets.UTF_8);
            String open = object.substring(0, object.length() - 1);
            parts.add(utf8((parts.isEmpty() ? "{\"siblings\":[" : "\"},") + open + ",\"value\":\""));
            parts.add(new Body.Part(sibling.content(), true));
        }
        parts.add(utf8("\"}]}"));
        return Body.of(parts);
    }

    /** The boundary contains a hash of the versions' ids, so a value cannot contain it by accident. */
    static Body multipart(List<Version> values, String boundary) {
        List<Body.Part> parts = new ArrayList<>();
        for (Version version : values) {
            Sibling sibling = version.sibling();
            parts.add(latin1((parts.isEmpty() ? "--" : "\r\n--") + boundary + "\r\nContent-Type: "
                    + sibling.contentType() + "\r\nContent-Length: " + sibling.size() + "\r\nETag: \""
                    + sibling.identity()
                    + "\"\r\nLast-Modified: " + Representation.date(sibling.time()) + expires(sibling)
                    + "\r\nStator-Version: "
                    + sibling.identity() + "\r\n\r\n"));
            parts.add(new Body.Part(sibling.content(), false));
        }
        parts.add(latin1("\r\n--" + boundary + "--\r\n"));
        return Body.of(parts);
    }

    private static String expires(Sibling sibling) {
        return sibling.expires() == Sibling.NEVER
                ? ""
                : "\r\nStator-Expires: " + Representation.expires(sibling.expires());
    }

    private static Body.Part utf8(String text) {
        return Body.Part.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Body.Part latin1(String text) {
        return Body.Part.of(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
