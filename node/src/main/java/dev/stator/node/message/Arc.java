package dev.stator.node.message;

/**
 * The positions of the ring that begin with the same bits. Partitions, leaves and their parts are such arcs, so the
 * arcs of any two rings fit into each other.
 *
 * @param first the first position, unsigned
 * @param bits how many leading bits the positions share
 */
public record Arc(long first, int bits) {
    /** A comparison divides an arc into so many parts, as a partition is divided into leaves. */
    public static final int PARTS = 128;

    private static final int PART_BITS = Integer.numberOfTrailingZeros(PARTS);
    public static final int BITS_MAX = Long.SIZE - 1;

    public Arc {
        if (bits < 0 || bits > BITS_MAX || first << bits != 0) {
            throw new IllegalArgumentException("an arc of " + bits + " bits at " + Long.toHexString(first));
        }
    }

    /** One of {@code parts} equal arcs of the ring, such as a partition. {@code parts} is a power of two. */
    public static Arc of(int index, int parts) {
        return new Arc(0, 0).part(index, parts);
    }

    public long last() {
        return first | -1L >>> bits;
    }

    /** One of {@code parts} equal arcs of this arc. {@code parts} is a power of two. */
    public Arc part(int index, int parts) {
        int finer = bits + Integer.numberOfTrailingZeros(parts);
        return new Arc(first | (long) index << (Long.SIZE - finer), finer);
    }

    public boolean hasParts() {
        return bits + PART_BITS <= BITS_MAX;
    }

    /** Which of the {@value #PARTS} parts has this position. */
    public int partOf(long position) {
        return (int) (position << bits >>> (Long.SIZE - PART_BITS));
    }

    public boolean contains(Arc other) {
        return other.bits >= bits && (other.first & ~(-1L >>> bits)) == first;
    }
}
