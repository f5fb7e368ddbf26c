package dev.stator.node.version;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Reads what {@link ByteSink} wrote. Input that does not fit throws a {@link MalformedBytesException} and never
 * allocates much.
 */
public final class ByteSource {
    private static final VarHandle INT32 = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT64 = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /**
     * Smaller parts are copied even from a lent array: the copy costs less memory than the array that it would keep
     * alive.
     */
    private static final int LENT_BYTES_MIN = 64 * 1024;

    private final byte[] bytes;
    private final int end;
    private final boolean isLent;
    private int at;

    public ByteSource(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    public ByteSource(byte[] bytes, int from, int length) {
        this(bytes, from, length, false);
    }

    private ByteSource(byte[] bytes, int from, int length, boolean isLent) {
        this.bytes = bytes;
        this.at = from;
        this.end = from + length;
        this.isLent = isLent;
    }

    /** A source over an array that never changes. Large parts of it need no copy. */
    static ByteSource lent(byte[] bytes, int from, int length) {
        return new ByteSource(bytes, from, length, true);
    }

    boolean isLent(int length) {
        return isLent && length >= LENT_BYTES_MIN;
    }

    byte[] array() {
        return bytes;
    }

    int position() {
        return at;
    }

    int skip(int length) {
        need(length);
        int from = at;
        at += length;
        return from;
    }

    public int remaining() {
        return end - at;
    }

    public int int8() {
        need(1);
        return bytes[at++] & 0xff;
    }

    public boolean flag() {
        return oneOf(List.of(false, true));
    }

    /** Reads a value by its index among {@code values}. */
    public <T> T oneOf(List<T> values) {
        int code = int8();
        if (code >= values.size()) {
            throw new MalformedBytesException("code " + code + " of " + values.size());
        }
        return values.get(code);
    }

    /** Reads the number of items, and then each of them. */
    public <T> List<T> list(int limit, Function<ByteSource, T> read) {
        List<T> items = new ArrayList<>();
        for (int left = count(limit); left > 0; left--) {
            items.add(read.apply(this));
        }
        return items;
    }

    public int int32() {
        need(4);
        int value = (int) INT32.get(bytes, at);
        at += 4;
        return value;
    }

    public long int64() {
        need(8);
        long value = (long) INT64.get(bytes, at);
        at += 8;
        return value;
    }

    public long varint() {
        if (at < end && bytes[at] >= 0) { // most varints have one byte
            return bytes[at++];
        }
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int next = int8();
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw new MalformedBytesException("a varint of more than ten bytes");
    }

    /** A varint from 0 to {@code limit}. */
    public int count(int limit) {
        long value = varint();
        if (value < 0 || value > limit) {
            throw new MalformedBytesException("count " + Long.toUnsignedString(value) + " is over " + limit);
        }
        return (int) value;
    }

    public byte[] raw(int length) {
        need(length);
        byte[] copy = Arrays.copyOfRange(bytes, at, at + length);
        at += length;
        return copy;
    }

    public byte[] sized(int limit) {
        return raw(count(Math.min(limit, remaining())));
    }

    public String text(int limitBytes) {
        int length = count(Math.min(limitBytes, remaining()));
        need(length);
        String text = new String(bytes, at, length, StandardCharsets.UTF_8);
        at += length;
        return text;
    }

    public void finish() {
        if (at != end) {
            throw new MalformedBytesException((end - at) + " bytes too many");
        }
    }

    private void need(int count) {
        if (count < 0 || end - at < count) {
            throw new MalformedBytesException("ends " + (count - (end - at)) + " bytes too early");
        }
    }
}
