package dev.stator.node.version;

import java.util.ArrayList;
import java.util.List;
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
        if (!isObject(patch)) {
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
        return object(result);
    }

    /**
     * Joins concurrent values, the latest first. If that one is an object, the result has the members of all objects
     * among them, joined in the same way. Otherwise it is the latest value.
     */
    static String union(List<String> values) {
        List<String> objects = values.stream().filter(CompactJson::isObject).toList();
        if (objects.size() < 2 || !isObject(values.get(0))) {
            return values.get(0);
        }
        SortedMap<String, List<String>> byName = new TreeMap<>();
        for (String object : objects) {
            members(object)
                    .forEach((name, value) -> byName.computeIfAbsent(name, _ -> new ArrayList<>(2))
                            .add(value));
        }
        SortedMap<String, String> result = new TreeMap<>();
        byName.forEach((name, ofName) -> result.put(name, union(ofName)));
        return object(result);
    }

    static boolean isObject(String json) {
        return json.startsWith("{");
    }

    private static String object(SortedMap<String, String> members) {
        StringBuilder text = new StringBuilder("{");
        for (Map.Entry<String, String> member : members.entrySet()) {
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
