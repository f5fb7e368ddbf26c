package dev.stator.cli.formats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.text.PrintableText;
import java.io.IOException;
import java.util.Optional;

/** Reads a file with one JSON object on each line. A line that cannot be read does not affect the others. */
record JsonLines(TextLines text, JsonEntries entries) implements Lines {
    /** The largest object that a store takes from an import, of 36 MiB, has 50 million characters in base64. */
    private static final int STRING_CHARS_MAX = 64 << 20;

    static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(STRING_CHARS_MAX)
                            .build())
                    .build())
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    @Override
    public Optional<Line> next() throws IOException {
        Optional<String> line = text.nextFilled();
        if (line.isEmpty()) {
            entries.end();
            return Optional.empty();
        }
        return Optional.of(entry(text.number(), line.get()));
    }

    private Line entry(long number, String line) throws IOException {
        try {
            JsonNode object = JSON.readTree(line);
            text.requireText(line);
            return entries.entry(number, object, false);
        } catch (JsonProcessingException e) {
            return new Line.Mistake(number, reason(e));
        } catch (IllegalArgumentException e) {
            return new Line.Mistake(number, String.valueOf(e.getMessage()));
        }
    }

    private String reason(JsonProcessingException mistake) throws IOException {
        if (mistake.getOriginalMessage().startsWith("Trailing token")) {
            return "the line has several JSON values; 'jq -c .' puts each into one";
        } else if (!isUnended(mistake)) {
            return "it is not JSON: " + PrintableText.problem(mistake);
        }
        return text.peek(1).isEmpty()
                ? "the file is incomplete: it ends within this JSON object"
                : "the JSON object does not end in its line; 'jq -c .' puts each into one";
    }

    static boolean isUnended(JsonProcessingException mistake) {
        return mistake.getOriginalMessage().startsWith("Unexpected end-of-input");
    }
}
