package dev.stator.node.port;

import dev.stator.node.message.Arc;
import dev.stator.ring.Key;

/**
 * An arc of the ring: the positions {@code first} to {@code last}, both included. Positions are unsigned, as in {@link
 * Key#position()}.
 */
public record Span(long first, long last) {
    public static final Span ALL = new Span(0, -1);

    public Span {
        if (Long.compareUnsigned(first, last) > 0) {
            throw new IllegalArgumentException(
                    "a span from " + Long.toHexString(first) + " back to " + Long.toHexString(last));
        }
    }

    public static Span of(Arc arc) {
        return new Span(arc.first(), arc.last());
    }

    /** One of {@code parts} equal arcs of the ring, such as a partition. {@code parts} is a power of two. */
    public static Span of(int index, int parts) {
        if (parts < 1 || Integer.bitCount(parts) != 1 || index < 0 || index >= parts) {
            throw new IllegalArgumentException("part " + index + " of " + parts);
        }
        return ALL.part(index, parts);
    }

    /** One of {@code parts} equal arcs of this arc. {@code parts} is a power of two. */
    public Span part(int index, int parts) {
        int bits = Integer.numberOfTrailingZeros(parts);
        if (bits == 0) {
            return this;
        }
        long length = last - first; // the real length minus 1, which cannot overflow
        long step = (length >>> bits) + 1;
        return new Span(first + index * step, first + index * step + (step - 1));
    }

    /** The part of this arc that lies before a key, 0 to 1. */
    public double shareUpTo(Key key) {
        return unsigned(key.position() - first) / unsigned(last - first);
    }

    private static double unsigned(long length) {
        return (length >>> 1) * 2.0 + 1;
    }

    public boolean overlaps(Span other) {
        return Long.compareUnsigned(first, other.last) <= 0 && Long.compareUnsigned(other.first, last) <= 0;
    }

    public boolean contains(Key key) {
        return Long.compareUnsigned(first, key.position()) <= 0 && Long.compareUnsigned(key.position(), last) <= 0;
    }
}
