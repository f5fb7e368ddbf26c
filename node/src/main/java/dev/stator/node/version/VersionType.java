package dev.stator.node.version;

/**
 * What a version is, and how long it lives. {@link StoredType} spells it for records and frames.
 *
 * @param label the content type of a plain value, or the name of a field as the text between the quotes of its JSON
 *     form; empty for other versions
 * @param ttlMillis counts from the time of the version (PROTOCOL rule 21); 0 if it does not expire
 * @param isRenewed whether the TTL has grown since the version was made: see {@link Renewal}
 */
public record VersionType(FieldRole role, String label, long ttlMillis, boolean isRenewed) {
    /** The type of a delete's tombstone. */
    public static final VersionType NONE = ofValue("");

    public VersionType {
        if (ttlMillis < 0) {
            throw new IllegalArgumentException("a version cannot have a TTL of " + ttlMillis + " ms");
        }
    }

    public VersionType(FieldRole role, String label, long ttlMillis) {
        this(role, label, ttlMillis, false);
    }

    public static VersionType ofValue(String contentType) {
        return new VersionType(FieldRole.NONE, contentType, 0);
    }

    public VersionType withTtl(long millis) {
        return millis == ttlMillis ? this : new VersionType(role, label, millis, isRenewed);
    }

    VersionType renewed() {
        return new VersionType(role, label, ttlMillis, true);
    }

    /** The type with which a version of this time expires at {@code expires}, which may be {@link Sibling#NEVER}. */
    VersionType lasting(long time, long expires) {
        return withTtl(expires == Sibling.NEVER ? 0 : expires - time);
    }
}
