package dev.stator.node.version;

import dev.stator.ring.Key;
import org.apache.commons.codec.digest.MurmurHash3;

/**
 * The sum, mod 2^128, of the hashes of a leaf's records (PROTOCOL §5). A write adds and subtracts without reading the
 * leaf's other records, and the order of writes does not matter.
 */
public record LeafSum(long high, long low) {
    public static final LeafSum ZERO = new LeafSum(0, 0);

    /**
     * The mark of a leaf that must be counted again, since one of its records was unreadable when it was replaced. It
     * equals no other node's leaf, and nothing is added to it.
     */
    public static final LeafSum UNKNOWN = new LeafSum(-1, -1);

    private static final int VERSION_BYTES = 33;

    /**
     * What one record adds: the hash of its key, and of dot, kind and content hash of each live version, and of the
     * expiry of a renewed one. Other knowledge is left out, so owners with equal live versions have equal sums. A key
     * without live versions adds nothing.
     */
    public static LeafSum of(Key key, KeyState state) {
        if (state.live().isEmpty()) {
            return ZERO;
        }
        ByteSink sink = new ByteSink(
                key.bytes().length + 10 + VERSION_BYTES * state.live().size());
        sink.sized(key.bytes());
        for (Version version : state.live()) {
            Dot dot = version.dot();
            sink.int64(dot.actor().incarnation()).int64(dot.actor().seq()).int64(dot.counter());
            sink.int8(version.sibling().isValue() ? 1 : 0)
                    .int64(version.sibling().contentHash());
            if (version.sibling().isRenewed()) {
                sink.int64(version.sibling().expires());
            }
        }
        long[] hash = MurmurHash3.hash128x64(sink.array(), 0, sink.length(), 0);
        return new LeafSum(hash[0], hash[1]);
    }

    /** What a stored record adds: nothing once its tombstones are old (PROTOCOL rule 14). */
    public static LeafSum of(Key key, StoredRecord record) {
        return record.mark() instanceof Mark.OldTombstones ? ZERO : of(key, record.state());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LeafSum that && high == that.high && low == that.low;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(high) * 31 + Long.hashCode(low);
    }

    public boolean isUnknown() {
        return equals(UNKNOWN);
    }

    public LeafSum plus(LeafSum other) {
        long sum = low + other.low;
        long carry = Long.compareUnsigned(sum, low) < 0 ? 1 : 0;
        return new LeafSum(high + other.high + carry, sum);
    }

    public LeafSum minus(LeafSum other) {
        long borrow = Long.compareUnsigned(low, other.low) < 0 ? 1 : 0;
        return new LeafSum(high - other.high - borrow, low - other.low);
    }
}
