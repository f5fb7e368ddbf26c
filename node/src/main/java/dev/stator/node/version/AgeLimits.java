package dev.stator.node.version;

/**
 * The moments before which versions are old (PROTOCOL rule 14), in milliseconds since 1970.
 *
 * @param deleted for tombstones, by the time of the delete
 * @param expired for values that have expired, by the time at which they did
 * @param fields for field tombstones, by the time at which the field was set
 */
public record AgeLimits(long deleted, long expired, long fields) {
    public AgeLimits(long deleted, long expired) {
        this(deleted, expired, deleted);
    }
}
