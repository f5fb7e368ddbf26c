package dev.stator.cli.formats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.stator.cli.text.PrintableText;
import dev.stator.ring.Key;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads keys as a store lists them. Unlike {@link ImportFile}, it takes no other form, and decodes values from the
 * stream: a key takes about as much memory as its values have. One thread at a time.
 */
public final class ExportFile implements Closeable {
    private static final JsonFactory JSON = new JsonFactory();

    private final JsonParser json;
    private final Optional<Key> prefix;
    private final Predicate<Key> isCurrent;
    private long keysRead;
    private long keysWanted;
    private long keysWithSiblings;
    private boolean isEnd;

    /**
     * @param prefix of the wanted keys; empty for all
     * @param isCurrent is asked once for each key, in the order of the file; only the keys that it accepts are wanted
     */
    public ExportFile(InputStream lines, String prefix, Predicate<Key> isCurrent) throws IOException {
        this.isCurrent = isCurrent;
        this.json = JSON.createParser(lines);
        this.prefix = prefix.isEmpty() ? Optional.empty() : Optional.of(Key.of(prefix));
    }

    public long keysRead() {
        return keysRead;
    }

    /** Returns how many of the keys that were read are wanted. */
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

    /** Reads a line, and returns whether it has a wanted key whose versions have all expired. */
    public boolean nextHasExpired(Instant now) throws IOException {
        return next().filter(entry -> entry.versions().stream().allMatch(version -> version.isExpired(now)))
                .isPresent();
    }

    public boolean isEnd() {
        return isEnd;
    }

    /** Reads a line. Returns nothing at the end, and for a key that is not wanted. */
    public Optional<Line.Entry> next() throws IOException {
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
        boolean isWanted = true;
        List<Version> versions = new ArrayList<>(1);
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            json.nextToken();
            if (field.equals("key") || field.equals("keyBase64")) {
                key = field.equals("key") ? Key.of(json.getText()) : Key.of(json.getBinaryValue());
                isWanted = isCurrent.test(key) && (prefix.isEmpty() || key.startsWith(prefix.get()));
            } else if (field.equals("versions") && isWanted) {
                while (json.nextToken() == JsonToken.START_OBJECT) {
                    versions.add(version());
                }
            } else {
                json.skipChildren();
            }
        }
        if (!isWanted) {
            return Optional.empty();
        } else if (key == null || versions.isEmpty()) {
            throw new IllegalArgumentException("it needs a key and its versions");
        }
        keysWanted++;
        keysWithSiblings += versions.size() > 1 ? 1 : 0;
        return Optional.of(new Line.Entry(keysRead, key, versions));
    }

    private Version version() throws IOException {
        byte[] value = null;
        String contentType = "";
        Optional<Instant> modified = Optional.empty();
        Optional<Instant> expires = Optional.empty();
        boolean hasFields = false;
        Map<String, Instant> fieldExpires = Map.of();
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            json.nextToken();
            switch (field) {
                case "value" -> value = json.getBinaryValue();
                case "contentType" -> contentType = json.getText();
                case "lastModified" -> modified = Optional.of(Instant.parse(json.getText()));
                case "expires" -> expires = Optional.of(Instant.parse(json.getText()));
                case "fields" -> hasFields = json.getBooleanValue();
                case "fieldExpires" -> fieldExpires = times();
                default -> json.skipChildren();
            }
        }
        if (value == null) {
            throw new IllegalArgumentException("a version has no value");
        }
        Version version = new Version(value, contentType, modified, expires);
        return hasFields ? version.asFields(fieldExpires) : version;
    }

    private Map<String, Instant> times() throws IOException {
        Map<String, Instant> times = new HashMap<>();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            times.put(name, Instant.parse(json.getText()));
        }
        return times;
    }

    @Override
    public void close() throws IOException {
        json.close();
    }
}
