package dev.stator.cli.backup;

import java.time.Instant;

/**
 * What is known of a backup when it begins.
 *
 * @param format the version of the format
 * @param store the name of the store
 * @param clusterId tells stores of one name apart
 * @param owner only later backups of the same owner continue or delete this one
 * @param began a time before the first key was read
 * @param ranges into how many ranges the ring is divided
 */
public record Header(int format, String name, String store, String clusterId, String owner, Instant began, int ranges) {
    static final int FORMAT = 1;

    public Header {
        if (ranges < 1 || ranges > Backup.RANGES_MAX) {
            throw new IllegalArgumentException("a backup has 1 to " + Backup.RANGES_MAX + " ranges, not " + ranges);
        }
    }

    Header named(String other) {
        return new Header(format, other, store, clusterId, owner, began, ranges);
    }

    boolean hasOwnerOf(Header other) {
        return owner.equals(other.owner) && clusterId.equals(other.clusterId);
    }
}
