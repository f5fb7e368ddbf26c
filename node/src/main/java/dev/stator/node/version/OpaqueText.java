package dev.stator.node.version;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Text that clients get from a node and give back unchanged: format, hash of the cluster, content, CRC32C; in
 * base64url. Text of another cluster and altered text are refused. Immutable; any thread.
 */
public final class OpaqueText {
    private static final int BYTES_MIN = 9;

    private final String name;
    private final int format;
    private final int cluster;

    /** @param name what the text is, for the reasons of refusals */
    public OpaqueText(String name, int format, String clusterId) {
        this.name = name;
        this.format = format;
        this.cluster = hash(clusterId);
    }

    private static int hash(String clusterId) {
        return (int) WriteIdentity.hash(clusterId.getBytes(StandardCharsets.UTF_8));
    }

    /** A sink for the content. */
    public ByteSink begin() {
        return new ByteSink(64).int8(format).int32(cluster);
    }

    public String end(ByteSink sink) {
        return text(sink.int32(crc(sink.array(), sink.length())).toByteArray());
    }

    private static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /**
     * The content of a text.
     *
     * @throws MalformedBytesException with the reason, if no node of this cluster made the text
     */
    public ByteSource read(String text) {
        return read(text, List.of());
    }

    /** The same, if a node of this cluster or of one of {@code others} made the text. */
    ByteSource read(String text, List<String> others) {
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new MalformedBytesException("the " + name + " is not base64url", e);
        }
        if (!text(bytes).equals(text)) { // the last character has bits that decoding drops
            throw new MalformedBytesException(
                    "the " + name + " was altered: it is not base64url as the node returned it");
        }
        if (bytes.length < BYTES_MIN) {
            throw new MalformedBytesException("the " + name + " is truncated");
        }
        if (crc(bytes, bytes.length - 4) != new ByteSource(bytes, bytes.length - 4, 4).int32()) {
            throw new MalformedBytesException("the " + name + " was altered: its checksum is wrong");
        }
        ByteSource source = new ByteSource(bytes, 0, bytes.length - 4);
        int itsFormat = source.int8();
        if (itsFormat != format) {
            throw new MalformedBytesException(
                    "the " + name + " has format " + itsFormat + ", this node reads " + format);
        }
        int itsCluster = source.int32();
        if (itsCluster != cluster && others.stream().noneMatch(other -> hash(other) == itsCluster)) {
            throw new MalformedBytesException("the " + name + " belongs to another store");
        }
        return source;
    }

    private static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
