package dev.stator.cli.data;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.stator.ring.Key;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads keys as a store lists them. Unlike {@link ImportFile}, it takes no other form, and decodes values from the
 * stream: a key takes about as much memory as its values have. One thread at a time.
 */
public final class ExportFile implements Closeable {
    private static final JsonFactory JSON = new JsonFactory();

    private final JsonParser json;
    private final Optional<Key> prefix;
    private long keysRead;
    private long keysWanted;
    private long keysWithSiblings;
    private boolean isEnd;

    /** @param prefix of the wanted keys; empty for all */
    public ExportFile(InputStream lines, String prefix) throws IOException {
        this.json = JSON.createParser(lines);
        this.prefix = prefix.isEmpty() ? Optional.empty() : Optional.of(Key.of(prefix));
    }

    public long keysRead() {
        return keysRead;
    }

    /** Returns how many of the keys that were read have the prefix. */
    public long keysWanted() {
        return keysWanted;
    }

    /** Returns how many of the wanted keys have several versions. */
    public long keysWithSiblings() {
        return keysWithSiblings;
    }

    /** Reads up to that many keys, and returns whether more may follow. */
    public boolean skip(int keysMax) throws IOException {
        for (int i = 0; i < keysMax && !isEnd; i++) {
            next();
        }
        return !isEnd;
    }

    boolean isEnd() {
        return isEnd;
    }

    /** Reads a line. Returns nothing at the end, and for a key without the prefix. */
    Optional<Line.Entry> next() throws IOException {
        try {
            isEnd = json.nextToken() == null;
            return isEnd ? Optional.empty() : entry();
        } catch (JsonProcessingException e) {
            throw new IOException("line " + keysRead + ": " + PrintableText.problem(e), e);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException("line " + keysRead + ": " + e.getMessage(), e);
        }
    }

    private Optional<Line.Entry> entry() throws IOException {
        keysRead++;
        Key key = null;
        List<Version> versions = new ArrayList<>(1);
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            json.nextToken();
            if (field.equals("key")) {
                key = Key.of(json.getText());
            } else if (field.equals("keyBase64")) {
                key = Key.of(json.getBinaryValue());
            } else if (field.equals("versions") && (key == null || isWanted(key))) {
                while (json.nextToken() == JsonToken.START_OBJECT) {
                    versions.add(version());
                }
            } else {
                json.skipChildren();
            }
        }
        if (key != null && !isWanted(key)) {
            return Optional.empty();
        } else if (key == null || versions.isEmpty()) {
            throw new IllegalArgumentException("it needs a key and its versions");
        }
        keysWanted++;
        keysWithSiblings += versions.size() > 1 ? 1 : 0;
        return Optional.of(new Line.Entry(keysRead, key, versions));
    }

    private boolean isWanted(Key key) {
        return prefix.isEmpty() || key.startsWith(prefix.get());
    }

    private Version version() throws IOException {
        byte[] value = null;
        String contentType = "";
        Optional<Instant> modified = Optional.empty();
        Optional<Instant> expires = Optional.empty();
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            json.nextToken();
            switch (field) {
                case "value" -> value = json.getBinaryValue();
                case "contentType" -> contentType = json.getText();
                case "lastModified" -> modified = Optional.of(Instant.parse(json.getText()));
                case "expires" -> expires = Optional.of(Instant.parse(json.getText()));
                default -> json.skipChildren();
            }
        }
        if (value == null) {
            throw new IllegalArgumentException("a version has no value");
        }
        return new Version(value, contentType, modified, expires);
    }

    @Override
    public void close() throws IOException {
        json.close();
    }
}
