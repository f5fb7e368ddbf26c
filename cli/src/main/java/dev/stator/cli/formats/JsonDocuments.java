package dev.stator.cli.formats;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.cli.text.PrintableText;
import dev.stator.cli.text.Warnings;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads JSON whose lines have no meaning: arrays of keys, indented objects, and answers of etcd, which have their keys
 * in {@code kvs}. One key is in memory at a time. Unlike in {@link JsonLines}, a syntax error ends the file.
 */
final class JsonDocuments implements Lines {
    /** How such a file begins. */
    static final Pattern START = Pattern.compile("\\s*(\\[|\\{\\h*(\\R|\"(header|kvs|count)\"))");

    private static final ObjectReader VALUES =
            JsonLines.JSON.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final TextLines text;
    private final JsonEntries entries;
    private final Warnings warnings;
    private final JsonParser parser;
    /** The fields of the object at the top level that are read so far; empty outside of one. */
    private final ObjectNode outer = JsonLines.JSON.createObjectNode();

    private long number;

    JsonDocuments(TextLines text, JsonEntries entries, Warnings warnings) throws IOException {
        this.text = text;
        this.entries = entries;
        this.warnings = warnings;
        this.parser = VALUES.createParser(text.whole());
    }

    @Override
    public String place(long entry) {
        return "entry " + entry;
    }

    @Override
    public Optional<Line> next() throws IOException {
        try {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                Optional<JsonNode> object = step(token);
                if (object.isPresent()) {
                    return Optional.of(entry(object.get()));
                }
            }
        } catch (JsonProcessingException e) {
            throw new IOException(
                    JsonLines.isUnended(e)
                            ? "it is incomplete: it ends within its JSON"
                            : "line " + parser.currentLocation().getLineNr() + " is not JSON: "
                                    + PrintableText.problem(e),
                    e);
        }
        entries.end();
        return Optional.empty();
    }

    /** Reads what begins with this token, and returns it if it stands for a key. */
    private Optional<JsonNode> step(JsonToken token) throws IOException {
        if (token == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            boolean isKeys = parser.nextToken() == JsonToken.START_ARRAY && name.equals("kvs");
            outer.set(name, isKeys ? outer.arrayNode() : VALUES.readTree(parser));
            return Optional.empty();
        } else if (token == JsonToken.END_OBJECT) {
            return endOuter();
        }
        boolean isOuterStart =
                token.isStructStart() && parser.getParsingContext().getNestingDepth() == 1;
        return isOuterStart || token == JsonToken.END_ARRAY ? Optional.empty() : Optional.of(VALUES.readTree(parser));
    }

    private Optional<JsonNode> endOuter() {
        JsonNode object = outer.deepCopy();
        outer.removeAll();
        if (!object.has("kvs") && !object.path("header").has("revision")) {
            return Optional.of(object);
        }
        JsonFields answer = new JsonFields(object);
        answer.skip("header", "kvs", "count");
        if (answer.take("more").filter(JsonNode::asBoolean).isPresent()) {
            warnings.add("an etcd response is incomplete: it has 'more', as in the output of --limit");
        }
        answer.rest().forEach(warnings::ignoredField);
        return Optional.empty();
    }

    private Line entry(JsonNode object) throws IOException {
        number++;
        try {
            text.requireText(object.toString());
            return entries.entry(number, object, outer.has("kvs"));
        } catch (IllegalArgumentException e) {
            return new Line.Mistake(number, String.valueOf(e.getMessage()));
        }
    }
}
