package dev.stator.cli.formats;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * One version of a key's value, in a file or in a store.
 *
 * @param value the array itself, not a copy
 * @param contentType never empty, and without spaces around it, as a store keeps it
 * @param modified when it was written
 * @param expires when it counts as deleted
 * @param fields present if the value is known to be an object that takes patches
 */
@ForReleasesWithout(Addition.EXACT_EXPIRIES)
public record Version(
        byte[] value,
        String contentType,
        Optional<Instant> modified,
        Optional<Instant> expires,
        Optional<ObjectFields> fields) {
    /** The type that a store gives to values without one. */
    static final String BYTES = "application/octet-stream";

    private static final String JSON = "application/json";

    /** Nodes know this parameter too: docs/operate/IMPORT.md. */
    public static final String INCOMPLETE = ";stator-import=incomplete";

    /** A longer content type may have no room for the parameter. */
    private static final int MARKED_TYPE_CHARS_MAX = 900;

    public static final Duration LIFETIME_MIN = Duration.ofSeconds(1);

    /** An older release imports a TTL, whose end depends on how long the put takes, and on the clock of the node. */
    private static final Duration CLOCKS_APART = Duration.ofSeconds(10);

    public Version {
        contentType = contentType.isBlank() ? BYTES : contentType.strip();
    }

    public Version(byte[] value, String contentType, Optional<Instant> modified, Optional<Instant> expires) {
        this(value, contentType, modified, expires, Optional.empty());
    }

    /** Returns whether less than the shortest lifetime is left. */
    public boolean isExpired(Instant now) {
        return expires.isPresent() && !expires.get().isAfter(now.plus(LIFETIME_MIN));
    }

    /**
     * Returns this value as an object that takes patches.
     *
     * @throws IllegalArgumentException if the value is not one JSON object, or has another type
     */
    public Version asFields(Map<String, Instant> fieldExpires) {
        if (!contentType.equals(BYTES) && !contentType.equals(JSON)) {
            throw new IllegalArgumentException("with 'fields', 'contentType' must be " + JSON + " or absent");
        }
        ObjectFields object = ObjectFields.of(value, fieldExpires, expires);
        return new Version(value, JSON, modified, expires.or(() -> object.lastExpiry(value)), Optional.of(object));
    }

    public Version with(ObjectFields stored) {
        return new Version(value, contentType, modified, expires, Optional.of(stored));
    }

    /** Returns whether the value has the type that objects have. */
    public boolean isJson() {
        return contentType.equals(JSON);
    }

    /** Returns whether this is an object with a field or nested member that the other lacks. */
    public boolean hasFieldsBeyond(Version other, Instant now) {
        return fields.isPresent()
                && ObjectFields.hasMembersBeyond(
                        fields.get().withoutExpired(value, now.plus(LIFETIME_MIN)), other.value);
    }

    /** Returns the plain value that stands for this one in a store without patches. */
    public Version asPlain(Instant now) {
        byte[] left = fields.map(object -> object.withoutExpired(value, now)).orElse(value);
        return new Version(left, contentType, modified, expires);
    }

    /** Returns the plain value that stands for this one until all of its siblings are written. */
    public Version markedIncomplete() {
        String type = contentType.length() > MARKED_TYPE_CHARS_MAX ? BYTES : contentType;
        return new Version(value, type + INCOMPLETE, modified, expires);
    }

    /** Returns whether both look the same, are of one kind, and have fields that expire at the same times. */
    public boolean isSame(Version other, Instant now) {
        return fields.isPresent() == other.fields.isPresent()
                && looksSame(other, now)
                && (fields.isEmpty() || fields.get().expiresAs(other.fields.orElseThrow(), value, other.value));
    }

    /** Returns whether a get shows both alike, whenever they were written. */
    public boolean looksSame(Version other, Instant now) {
        return hasSameContent(other, now)
                && expires.isPresent() == other.expires.isPresent()
                && expires.map(end -> Duration.between(end, other.expires.get()).abs())
                        .filter(apart -> apart.compareTo(CLOCKS_APART) > 0)
                        .isEmpty();
    }

    /** Returns whether a get shows both alike, whenever they were written and whenever they expire. */
    public boolean hasSameContent(Version other, Instant now) {
        return contentType.equals(other.contentType)
                && (Arrays.equals(value, other.value) || isShownAs(other, now) || other.isShownAs(this, now));
    }

    private boolean isShownAs(Version stored, Instant now) {
        return fields.isPresent() && fields.get().isShownAs(value, stored.value, now.plus(LIFETIME_MIN));
    }
}
