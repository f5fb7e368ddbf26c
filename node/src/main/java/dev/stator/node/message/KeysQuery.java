package dev.stator.node.message;

import dev.stator.ring.Key;
import java.util.Optional;

/**
 * A client's question for one page of keys, in the order of the ring: by partition, position and key.
 *
 * @param prefix of the wanted keys; empty for all keys
 * @param from where the page begins
 * @param limit how many keys the page may have
 * @param withValues whether the keys come with the bytes of their values
 * @param segment the range of the ring in which the list ends
 * @param asksAllOwners whether all reachable owners are asked, and not only R
 * @param valuesSince if not 0, only keys that seem changed since this time need the bytes of their values, and even
 *     those may lack them
 */
public record KeysQuery(
        Optional<Key> prefix,
        Place from,
        int limit,
        boolean withValues,
        Segment segment,
        boolean asksAllOwners,
        long valuesSince) {
    public KeysQuery {
        if (limit < 1) {
            throw new IllegalArgumentException("a page of up to " + limit + " keys");
        }
    }

    /** Asks for all values or for none. */
    public KeysQuery(
            Optional<Key> prefix, Place from, int limit, boolean withValues, Segment segment, boolean asksAllOwners) {
        this(prefix, from, limit, withValues, segment, asksAllOwners, 0);
    }

    /** Asks R owners, up to the end of the ring. */
    public KeysQuery(Optional<Key> prefix, Place from, int limit, boolean withValues) {
        this(prefix, from, limit, withValues, Segment.WHOLE, false);
    }

    /**
     * One of several ranges that divide the ring's partitions among themselves.
     *
     * @param index counted from 0
     */
    public record Segment(int index, int count) {
        public static final Segment WHOLE = new Segment(0, 1);

        public Segment {
            if (index < 0 || index >= count) {
                throw new IllegalArgumentException("segment " + index + " of " + count);
            }
        }

        public int firstPartition(int partitions) {
            return (int) ((long) partitions * index / count);
        }

        /** Returns the partition behind the segment. */
        public int endPartition(int partitions) {
            return (int) (partitions * (index + 1L) / count);
        }
    }

    /**
     * A place on the ring.
     *
     * @param after a key of the partition; empty for the beginning of the partition
     */
    public record Place(int partition, Optional<Key> after) {
        public static final Place FIRST = new Place(0, Optional.empty());
    }
}
