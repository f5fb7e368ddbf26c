package dev.stator.client;

import java.time.Instant;
import java.util.Optional;

/** The result of a touch. */
public sealed interface TouchResult {
    /**
     * Enough nodes hold the key with this expiry.
     *
     * @param etag which a touch does not change
     * @param siblings how many versions the key has
     * @param expires when the key expires, or the first of its siblings, rounded up to a second; empty if none does
     */
    record Renewed(String etag, int siblings, Optional<Instant> expires) implements TouchResult {}

    /** The key has no value: it was never written, is deleted, or has expired. */
    record NotFound() implements TouchResult {}

    /**
     * The key may be renewed or not, and the touch may always be sent again.
     *
     * @param status the HTTP status, or 0 without an answer
     */
    record Failed(int status, String reason) implements TouchResult {}
}
