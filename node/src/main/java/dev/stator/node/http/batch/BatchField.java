package dev.stator.node.http.batch;

import dev.stator.node.http.message.Incoming;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The fields of an operation of a batch (docs/reference/API.md). Most of them stand for a header of the single request.
 */
public enum BatchField {
    OP("op", "", "get", "put", "patch", "touch", "delete"),
    KEY("key", "", "get", "put", "patch", "touch", "delete"),
    KEY_BASE64("keyBase64", "", "get", "put", "patch", "touch", "delete"),
    VALUE("value", "", "put", "patch"),
    CONTENT_TYPE("contentType", "Content-Type", "put", "patch"),
    TTL_SCOPE("ttlScope", "Stator-Ttl-Scope", "patch"), // before TTL, whose header begins its own
    TTL("ttl", "Stator-Ttl", "put", "patch", "touch"),
    EXPIRES("expires", "Stator-Expires", "put", "patch", "touch"),
    CONTEXT("context", "Stator-Context", "put", "patch", "delete"),
    WRITE_ID("writeId", "Stator-Write-Id", "put", "patch", "touch", "delete"),
    RETRY("retry", "Stator-Retry", "put", "patch", "touch", "delete"),
    IF_MATCH("ifMatch", "If-Match", "get", "put", "patch", "touch", "delete"),
    IF_NONE_MATCH("ifNoneMatch", "If-None-Match", "get", "put", "patch", "touch", "delete");

    public static final List<BatchField> ALL = List.of(values());

    private final String label;
    private final String header;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<String> operations;

    BatchField(String label, String header, String... operations) {
        this.label = label;
        this.header = header;
        this.operations = Set.of(operations);
    }

    static Optional<BatchField> named(String label) {
        for (BatchField field : ALL) {
            if (field.label.equals(label)) {
                return Optional.of(field);
            }
        }
        return Optional.empty();
    }

    /** Rewrites a message about a single request, so that it names fields in place of headers. */
    public static String translated(String message) {
        String text = message;
        for (BatchField field : ALL) {
            text = field.isHeader() ? text.replace(field.header, field.label) : text;
        }
        return text;
    }

    boolean isHeader() {
        return !header.isEmpty();
    }

    String header() {
        return header;
    }

    boolean isFor(String operation) {
        return operations.contains(operation);
    }

    /** The limit of its text. A value has only that of the batch, and a context that of all headers. */
    int charactersMax() {
        return switch (this) {
            case VALUE -> Incoming.BATCH_MAX_BYTES;
            case CONTEXT -> Incoming.HEADERS_MAX_BYTES;
            default -> 2048;
        };
    }

    @Override
    public String toString() {
        return label;
    }
}
