package dev.stator.node.version;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.apache.commons.codec.digest.MurmurHash3;

/**
 * The identity of a write: 64 bits of hash(writeId ‖ kind ‖ contentHash ‖ contentType). All attempts of one write have
 * the same identity, at every node; two values under one writeId do not. Clients see it as version and ETag, so both
 * stay the same when a write is sent again.
 */
public record WriteIdentity(long bits) implements Comparable<WriteIdentity> {

    public static WriteIdentity of(String writeId, Sibling.Kind kind, long contentHash, VersionType type) {
        String text = writeId.length() + ":" + writeId + ':' + kind + ':' + Long.toHexString(contentHash) + ':'
                + StoredType.of(type);
        return new WriteIdentity(hash(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The first half of Murmur3 128, used for content hashes too. */
    public static long hash(byte[] bytes) {
        return hash(bytes, 0, bytes.length);
    }

    static long hash(byte[] bytes, int from, int length) {
        return MurmurHash3.hash128x64(bytes, from, length, 0)[0];
    }

    @Override
    public int compareTo(WriteIdentity other) {
        return Long.compareUnsigned(bits, other.bits);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof WriteIdentity that && bits == that.bits;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(bits);
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(bits);
    }
}
