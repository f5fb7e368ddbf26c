package dev.stator.cli.backup.format;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known of a backup when it begins.
 *
 * @param format the version of the format
 * @param store the name of the store
 * @param clusterId tells stores of one name apart
 * @param owner only later backups of the same owner continue or delete this one
 * @param began a time before the first key was read
 * @param ranges into how many ranges the ring is divided
 * @param ancestors the backups that an incremental one builds on, from the full one to its base; none for a full one
 * @param hasStoreTime whether the store's clock dates the backup; older releases take the clock of the command
 * @param follows the backups that existed when this one began, although they are dated later
 */
@ForReleasesWithout({Addition.LIST_SUMS, Addition.STORE_TIME})
public record Header(
        int format,
        String name,
        String store,
        String clusterId,
        String owner,
        Instant began,
        int ranges,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Ancestor> ancestors,
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean hasStoreTime,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Ancestor> follows) {
    public static final int RANGES_MAX = 64;

    /** A full backup has this format, which older releases restore. */
    public static final int FULL_FORMAT = 1;

    /** Older releases refuse this format, so they never take an incremental backup for all keys. */
    static final int INCREMENTAL_FORMAT = 2;

    /** Identifies a backup by what its header says, whatever its folder is called. */
    public record Ancestor(String name, Instant began) {
        /** A write that is stamped this long before a backup may reach its replicas after the backup has read them. */
        private static final Duration WRITE_DELAY = Duration.ofSeconds(5);

        public Instant valuesSince() {
            return began.minus(WRITE_DELAY);
        }
    }

    public Header {
        if (ranges < 1 || ranges > RANGES_MAX) {
            throw new IllegalArgumentException("a backup has 1 to " + RANGES_MAX + " ranges, not " + ranges);
        } else if (format == (ancestors.isEmpty() ? INCREMENTAL_FORMAT : FULL_FORMAT)) {
            throw new IllegalArgumentException("format " + format + " does not fit its ancestors");
        }
        ancestors = List.copyOf(ancestors);
        follows = List.copyOf(follows);
    }

    /** Returns "full" or "incremental". */
    public String kind() {
        return ancestors.isEmpty() ? "full" : "incremental";
    }

    /** Returns the backup that an incremental one is compared with. */
    public Optional<Ancestor> base() {
        return ancestors.isEmpty() ? Optional.empty() : Optional.of(ancestors.getLast());
    }

    public Ancestor asAncestor() {
        return new Ancestor(name, began);
    }

    public Header basedOn(Header base) {
        List<Ancestor> chain = Stream.concat(base.ancestors.stream(), Stream.of(base.asAncestor()))
                .toList();
        return new Header(
                INCREMENTAL_FORMAT, name, store, clusterId, owner, began, ranges, chain, hasStoreTime, follows);
    }

    public Header asFull() {
        return new Header(FULL_FORMAT, name, store, clusterId, owner, began, ranges, List.of(), hasStoreTime, follows);
    }

    public Header named(String other) {
        return new Header(format, other, store, clusterId, owner, began, ranges, ancestors, hasStoreTime, follows);
    }

    public boolean hasOwnerOf(Header other) {
        return owner.equals(other.owner) && clusterId.equals(other.clusterId);
    }
}
