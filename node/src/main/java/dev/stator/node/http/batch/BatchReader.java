package dev.stator.node.http.batch;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import dev.stator.node.http.key.KeyResource;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Refused;
import dev.stator.ring.Key;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and checks the body of a batch (docs/reference/API.md). It reads a slice at a time, so that the loop can serve
 * other requests in between. For one request, on one loop.
 */
final class BatchReader {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String SHAPE = "a batch is one object like {\"operations\":[{\"op\":\"get\",\"key\":\"a\"}]}";
    private static final int SLICE_BYTES = 128 << 10;
    private static final int DETAIL_CHARS_MAX = 300;

    /** An estimate of the heap that an operation and its result take beside their texts. */
    private static final int OPERATION_BYTES = 1024;

    private final byte[] body;
    private final KeyResource keys;
    private final List<BatchOperation> operations = new ArrayList<>();
    private final Map<Key, Integer> written = new HashMap<>();
    private @Nullable JsonParser parser;
    private long heldBytes;

    BatchReader(byte[] body, KeyResource keys) {
        this.body = body;
        this.keys = keys;
    }

    /** Reads the next slice. Returns the operations once all are read. */
    Optional<List<BatchOperation>> readSlice() throws Refused {
        try {
            JsonParser json = parser == null ? begin() : parser;
            parser = json;
            long sliceEnd = heldBytes + SLICE_BYTES;
            while (heldBytes < sliceEnd) {
                if (json.nextToken() == JsonToken.END_ARRAY) {
                    end(json);
                    return Optional.of(operations);
                }
                add(json);
            }
            return Optional.empty();
        } catch (IOException e) {
            throw refusal("the batch is not JSON" + reason(e));
        }
    }

    /** The memory that the operations take so far. */
    long heldBytes() {
        return heldBytes;
    }

    private JsonParser begin() throws IOException, Refused {
        JsonParser json = JSON.createParser(body);
        if (json.nextToken() != JsonToken.START_OBJECT || json.nextToken() != JsonToken.FIELD_NAME) {
            throw refusal("operations is missing: " + SHAPE);
        }
        if (!json.currentName().equals("operations")) {
            throw refusal("unknown field '" + json.currentName() + "': " + SHAPE);
        }
        if (json.nextToken() != JsonToken.START_ARRAY) {
            throw refusal("operations must be an array: " + SHAPE);
        }
        return json;
    }

    private static void end(JsonParser json) throws IOException, Refused {
        if (json.nextToken() == JsonToken.FIELD_NAME) {
            throw refusal("the field '" + json.currentName() + "' follows operations: " + SHAPE);
        }
        if (json.nextToken() != null) {
            throw refusal("more JSON follows the batch" + at(json.currentTokenLocation()) + ": " + SHAPE);
        }
        json.close();
    }

    private void add(JsonParser json) throws IOException, Refused {
        int index = operations.size();
        if (index == BatchResource.OPERATIONS_MAX) {
            throw new Refused(
                    Problem.batchTooLarge("operations[" + index + "]: a batch has at most " + index + " operations")
                            .with("operation", index));
        }
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw refusal(index, " must be an object like {\"op\":\"get\",\"key\":\"a\"}");
        }
        BatchOperation operation;
        try {
            operation = BatchOperation.of(index, fields(json), keys);
        } catch (Refused e) {
            throw refusal(index, "." + BatchField.translated(e.problem().detail()));
        } catch (JsonProcessingException e) {
            throw refusal(index, " is not JSON" + reason(e));
        }
        Integer earlier = operation.write().isPresent() ? written.put(operation.key(), index) : null;
        if (earlier != null) {
            throw refusal(
                    index, " writes the same key as operations[" + earlier + "]: a batch writes a key at most once");
        }
        operations.add(operation);
        heldBytes += OPERATION_BYTES;
    }

    /** Reads the fields of an operation. A field that is null counts as absent, as generated clients send it. */
    private Map<BatchField, String> fields(JsonParser json) throws IOException, Refused {
        Map<BatchField, String> fields = new EnumMap<>(BatchField.class);
        Set<BatchField> seen = EnumSet.noneOf(BatchField.class);
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            Optional<BatchField> known = BatchField.named(name);
            if (known.isEmpty()) {
                throw Refused.badRequest(name + " is unknown: the fields are " + BatchField.ALL);
            }
            BatchField field = known.get();
            if (!seen.add(field)) {
                throw Refused.badRequest(field + " is given more than once");
            }
            if (json.nextToken() != JsonToken.VALUE_NULL) {
                fields.put(field, text(field, json));
            }
        }
        return fields;
    }

    private String text(BatchField field, JsonParser json) throws IOException, Refused {
        JsonToken token = json.currentToken();
        if (field == BatchField.RETRY ? !token.isBoolean() : token != JsonToken.VALUE_STRING) {
            throw Refused.badRequest(field + " must be " + (field == BatchField.RETRY ? "true or false" : "a string"));
        }
        String text = json.getText();
        if (text.length() > field.charactersMax()) {
            throw Refused.badRequest(field + " is too long: it has " + text.length() + " characters");
        }
        heldBytes += text.length();
        return text;
    }

    private static String reason(IOException error) {
        if (error instanceof JsonProcessingException json) {
            return at(json.getLocation()) + ": "
                    + (json instanceof JsonEOFException ? "the text ends early" : json.getOriginalMessage());
        }
        return ": " + error.getMessage();
    }

    private static String at(@Nullable JsonLocation place) {
        return place == null ? "" : " at line " + place.getLineNr() + ", column " + place.getColumnNr();
    }

    private static Refused refusal(int index, String detail) {
        return new Refused(
                refusal("operations[" + index + "]" + detail).problem().with("operation", index));
    }

    private static Refused refusal(String detail) {
        return Refused.badRequest(
                detail.length() > DETAIL_CHARS_MAX ? detail.substring(0, DETAIL_CHARS_MAX) + "..." : detail);
    }
}
