package dev.stator.ring;

import java.util.HexFormat;

/**
 * The identity of a node's data directory, {@code storeId} in JSON: 128 random bits that are created with it and kept
 * in it. Rings and messages name a node by it, so a node with an empty disk is a new member, even under the same name
 * (PROTOCOL §3). Disk IDs are ordered, so that collections of them iterate in the same order everywhere.
 */
public record DiskId(long high, long low) implements Comparable<DiskId> {

    /** Reads the 32 hex digits that {@link #toString} writes. */
    public static DiskId parse(String text) {
        if (text.length() != 32) {
            throw new IllegalArgumentException("a disk ID has 32 hex digits: '" + text + "'");
        }
        return new DiskId(HexFormat.fromHexDigitsToLong(text, 0, 16), HexFormat.fromHexDigitsToLong(text, 16, 32));
    }

    @Override
    public int compareTo(DiskId other) {
        int byHigh = Long.compareUnsigned(high, other.high);
        return byHigh != 0 ? byHigh : Long.compareUnsigned(low, other.low);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DiskId that && high == that.high && low == that.low;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(high) * 31 + Long.hashCode(low);
    }

    @Override
    public String toString() {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(high) + hex.toHexDigits(low);
    }
}
