package dev.stator.node.version;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Splits and merges JSON objects in the form that the HTTP layer gives to every patch: valid, without white space, and
 * with one spelling of each name. Values stay text, so numbers keep their digits. Other input gives a wrong result, but
 * never an exception. Pure.
 */
final class CompactJson {
    static final String NULL = "null";

    private CompactJson() {}

    /** Returns the values of an object by their names, without quotes; none if the text is no object. */
    static SortedMap<String, String> members(@Nullable String json) {
        SortedMap<String, String> members = new TreeMap<>();
        int at = 1;
        while (json != null && json.startsWith("{") && json.startsWith("\"", at)) {
            int nameEnd = closingQuote(json, at);
            int end = valueEnd(json, nameEnd + 2);
            if (end < json.length()) {
                members.put(json.substring(at + 1, nameEnd), json.substring(nameEnd + 2, end));
            }
            at = end + 1;
        }
        return members;
    }

    /** Applies a merge patch (RFC 7396) to a value, or to nothing. */
    static String merged(@Nullable String target, String patch) {
        if (!patch.startsWith("{")) {
            return patch;
        }
        SortedMap<String, String> result = members(target);
        members(patch).forEach((name, value) -> {
            if (value.equals(NULL)) {
                result.remove(name);
            } else {
                result.put(name, merged(result.get(name), value));
            }
        });
        StringBuilder text = new StringBuilder("{");
        for (Map.Entry<String, String> member : result.entrySet()) {
            text.append(text.length() > 1 ? ",\"" : "\"");
            text.append(member.getKey()).append("\":").append(member.getValue());
        }
        return text.append('}').toString();
    }

    private static int closingQuote(String json, int opening) {
        int at = opening + 1;
        while (at < json.length() && json.charAt(at) != '"') {
            at += json.charAt(at) == '\\' ? 2 : 1;
        }
        return at;
    }

    private static int valueEnd(String json, int from) {
        int depth = 0;
        int at = from;
        while (at < json.length()) {
            char c = json.charAt(at);
            if (depth == 0 && (c == ',' || c == '}')) {
                break;
            }
            depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
            at = 1 + (c == '"' ? closingQuote(json, at) : at);
        }
        return at;
    }
}
