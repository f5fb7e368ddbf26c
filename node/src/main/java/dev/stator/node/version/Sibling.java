package dev.stator.node.version;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One version of a key: a value or a tombstone. Its bytes are left out where only its identity matters. Two siblings
 * are equal if their identities are, with or without bytes. Immutable. The array may be that of the whole record on
 * disk, so that large values are not copied.
 */
public final class Sibling {
    public enum Kind {
        VALUE,
        TOMBSTONE
    }

    /** The moment at which a version expires that does not expire. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final byte[] NO_BYTES = {};
    private static final long NO_BYTES_HASH = WriteIdentity.hash(NO_BYTES);

    private final Kind kind;
    private final WriteIdentity identity;
    private final long time;
    private final VersionType type;
    private final long expires;
    private final long contentHash;
    private final int size;
    private final byte @Nullable [] bytes;
    private final int from;

    /**
     * @param time when a node took the write in, in milliseconds since 1970 by that node's clock. People and horizons
     *     use it. It replaces no version, and only chooses which concurrent value of a field is shown.
     * @param bytes the content, or null where it is left out
     */
    public Sibling(
            Kind kind,
            WriteIdentity identity,
            long time,
            VersionType type,
            long contentHash,
            int size,
            byte @Nullable [] bytes) {
        this(kind, identity, time, type, contentHash, size, bytes, 0);
        if (bytes != null && bytes.length != size) {
            throw new IllegalArgumentException("size says " + size + ", there are " + bytes.length + " bytes");
        }
    }

    /** @param from where in {@code bytes} the content begins */
    Sibling(
            Kind kind,
            WriteIdentity identity,
            long time,
            VersionType type,
            long contentHash,
            int size,
            byte @Nullable [] bytes,
            int from) {
        this.kind = kind;
        this.identity = identity;
        this.time = time;
        this.type = type;
        this.expires = type.ttlMillis() == 0 ? NEVER : time + type.ttlMillis();
        this.contentHash = contentHash;
        this.size = size;
        this.bytes = bytes;
        this.from = from;
    }

    public static Sibling value(WriteIdentity identity, long time, VersionType type, long contentHash, byte[] bytes) {
        return new Sibling(Kind.VALUE, identity, time, type, contentHash, bytes.length, bytes);
    }

    public static Sibling tombstone(WriteIdentity identity, long time) {
        return new Sibling(Kind.TOMBSTONE, identity, time, VersionType.NONE, NO_BYTES_HASH, 0, NO_BYTES);
    }

    public Kind kind() {
        return kind;
    }

    public boolean isValue() {
        return kind == Kind.VALUE;
    }

    public WriteIdentity identity() {
        return identity;
    }

    public long time() {
        return time;
    }

    public VersionType type() {
        return type;
    }

    /**
     * As the client gave it; empty for a part of an object. A stored type may have spaces around it, which HTTP/2
     * forbids in a header.
     */
    public String contentType() {
        return type.role() == FieldRole.NONE ? type.label().strip() : "";
    }

    public FieldRole role() {
        return type.role();
    }

    /** The field that this version belongs to, if its role has a name. */
    public String fieldName() {
        return type.label();
    }

    /** What a field's name, dot and hashes take, roughly. It counts as value, since a key may have many fields. */
    public int fieldOverheadBytes() {
        return type.role().isNamed() ? 68 + type.label().length() : 0;
    }

    /** The moment from which this value counts as deleted (PROTOCOL rule 21), in milliseconds since 1970, or NEVER. */
    public long expires() {
        return expires;
    }

    public boolean isRenewed() {
        return type.isRenewed();
    }

    Sibling renewedUntil(long moment) {
        return new Sibling(kind, identity, time, type.lasting(time, moment).renewed(), contentHash, size, bytes, from);
    }

    /** Joins two copies of one version: the later expiry stays, with the bytes of either (PROTOCOL rule 42). */
    Sibling joined(Sibling other) {
        Sibling withBytes = hasBytes() ? this : other;
        if (expires == other.expires && time == other.time && isRenewed() == other.isRenewed()) {
            return withBytes;
        }
        Sibling later = (expires == other.expires ? time > other.time : expires > other.expires) ? this : other;
        VersionType joined = isRenewed() || other.isRenewed() ? later.type.renewed() : later.type;
        return new Sibling(kind, identity, later.time, joined, contentHash, size, withBytes.bytes, withBytes.from);
    }

    /** Is this an old tombstone, or a value that expired long ago? */
    boolean isOld(AgeLimits limits) {
        return isValue()
                ? expires < limits.expired()
                : time < (role().isTombstone() ? limits.fields() : limits.deleted());
    }

    /** The tombstone that clients see once this value has expired. It is never stored. */
    Sibling asTombstone() {
        return tombstone(identity, time);
    }

    public long contentHash() {
        return contentHash;
    }

    public int size() {
        return size;
    }

    public boolean hasBytes() {
        return bytes != null;
    }

    /** The content without a copy. Callers must not change it. */
    public ByteBuffer content() {
        return ByteBuffer.wrap(array(), from, size);
    }

    /** The content in an array of its own. Callers must not change it. */
    public byte[] bytes() {
        byte[] all = array();
        return all.length == size ? all : Arrays.copyOfRange(all, from, from + size);
    }

    /** The content of a field or a patch, which is UTF-8. */
    String text() {
        return new String(array(), from, size, StandardCharsets.UTF_8);
    }

    void writeBytes(ByteSink sink) {
        sink.raw(array(), from, size);
    }

    private byte[] array() {
        if (bytes == null) {
            throw new IllegalStateException("the bytes of write " + identity + " were left out");
        }
        return bytes;
    }

    /** Do the bytes match their hash? True if they are left out. */
    public boolean isIntact() {
        return bytes == null || WriteIdentity.hash(bytes, from, size) == contentHash;
    }

    public Sibling withoutBytes() {
        return bytes == null || size == 0 ? this : new Sibling(kind, identity, time, type, contentHash, size, null);
    }

    boolean isPart() {
        return bytes != null && bytes.length != size;
    }

    Sibling apart() {
        return isPart() ? new Sibling(kind, identity, time, type, contentHash, size, bytes()) : this;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Sibling sibling
                && kind == sibling.kind
                && identity.equals(sibling.identity)
                && time == sibling.time
                && contentHash == sibling.contentHash
                && size == sibling.size
                && type.equals(sibling.type);
    }

    @Override
    public int hashCode() {
        return Objects.hash(identity, contentHash, time, type);
    }

    @Override
    public String toString() {
        return isValue() ? "value(" + identity + ", " + size + " bytes)" : "tombstone(" + identity + ")";
    }
}
