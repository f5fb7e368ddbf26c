package dev.stator.ring;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Reads untrusted bytes in the format of {@link RingStateCodec}. Throws only {@link RingFormatException}. */
final class RingReader {
    private final ByteBuffer bytes;

    RingReader(byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes);
    }

    int octet() {
        requireLeft(1, "a byte");
        return bytes.get() & 0xff;
    }

    /** A varint of at most 63 bits, in its shortest form. */
    long number() {
        long value = 0;
        for (int shift = 0; shift < 63; shift += 7) {
            int octet = octet();
            value |= (octet & 0x7fL) << shift;
            if (octet < 0x80) {
                if (octet == 0 && shift > 0) {
                    throw new RingFormatException("a number longer than it needs at byte " + bytes.position());
                }
                return value;
            }
        }
        throw new RingFormatException("a number of more than 63 bits at byte " + bytes.position());
    }

    /** A number from 0 to {@code bound} - 1. */
    int below(int bound, String what) {
        long value = number();
        if (value >= bound) {
            throw new RingFormatException(what + " " + value + " is not below " + bound);
        }
        return (int) value;
    }

    /**
     * Reads a count of elements that take at least {@code bytesEach}. Refuses it if the remaining bytes cannot hold
     * them.
     */
    int count(int bytesEach, String what) {
        long value = number();
        if (value > bytes.remaining() / bytesEach) {
            throw new RingFormatException(value + " " + what + " in " + bytes.remaining() + " bytes");
        }
        return (int) value;
    }

    String text() {
        int length = count(1, "bytes of text");
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(bytes.slice().limit(length))
                    .toString();
            bytes.position(bytes.position() + length);
            return text;
        } catch (CharacterCodingException e) {
            throw new RingFormatException("invalid UTF-8 at byte " + bytes.position(), e);
        }
    }

    DiskId diskId() {
        requireLeft(16, "a storeId");
        return new DiskId(bytes.getLong(), bytes.getLong());
    }

    void requireLeft(long needed, String what) {
        if (needed > bytes.remaining()) {
            throw new RingFormatException(what + ": " + needed + " bytes needed, " + bytes.remaining() + " left");
        }
    }

    void requireEnd() {
        if (bytes.remaining() > 0) {
            throw new RingFormatException(bytes.remaining() + " bytes after the end");
        }
    }
}
