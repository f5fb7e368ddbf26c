package dev.stator.node.wire;

import dev.stator.node.message.Generation;
import dev.stator.node.message.SessionGenerations;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;

/**
 * The first frame of the dialling node: it names both nodes. Addresses get reused, so a node accepts nothing from a
 * connection whose two ends have not named each other (PROTOCOL §4). A later release may append fields: a node does not
 * read past the generations.
 *
 * @param session 64 random bits that identify the connection
 * @param shard the caller's shard, to which all keys and requests of this connection belong
 * @param endpoint the address at which other nodes reach the caller
 * @param generations the generations of both nodes, as the caller knows them
 */
record Hello(
        int protocol,
        String clusterId,
        DiskId from,
        DiskId to,
        long session,
        int shard,
        Endpoint endpoint,
        SessionGenerations generations) {
    static final int PROTOCOL = 2;

    static final int CLUSTER_ID_MAX_BYTES = 256;
    private static final int HOST_MAX_BYTES = 256;
    private static final int SHARD_MAX = 1 << 20;
    private static final int PORT_MAX = 65_535;

    void write(ByteSink sink) {
        sink.varint(protocol).text(clusterId);
        writeDiskId(from, sink);
        writeDiskId(to, sink);
        writeEndpoint(endpoint, sink.int64(session).varint(shard));
        writeGenerations(generations, sink);
    }

    /** @throws MalformedBytesException for bytes that are no hello, and for a hello of another protocol */
    static Hello read(ByteSource source) {
        try {
            int protocol = source.count(Integer.MAX_VALUE);
            if (protocol != PROTOCOL) {
                throw new MalformedBytesException("protocol " + protocol + ", this node speaks " + PROTOCOL);
            }
            return new Hello(
                    protocol,
                    source.text(CLUSTER_ID_MAX_BYTES),
                    readDiskId(source),
                    readDiskId(source),
                    source.int64(),
                    source.count(SHARD_MAX),
                    readEndpoint(source),
                    readGenerations(source));
        } catch (IllegalArgumentException e) {
            throw new MalformedBytesException("no hello: " + e.getMessage(), e);
        }
    }

    static void writeEndpoint(Endpoint endpoint, ByteSink sink) {
        sink.text(endpoint.host()).varint(endpoint.httpPort()).varint(endpoint.internodePort());
    }

    static Endpoint readEndpoint(ByteSource source) {
        return new Endpoint(source.text(HOST_MAX_BYTES), source.count(PORT_MAX), source.count(PORT_MAX));
    }

    static void writeDiskId(DiskId diskId, ByteSink sink) {
        sink.int64(diskId.high()).int64(diskId.low());
    }

    static DiskId readDiskId(ByteSource source) {
        return new DiskId(source.int64(), source.int64());
    }

    static void writeGenerations(SessionGenerations generations, ByteSink sink) {
        writeGeneration(generations.own(), sink);
        writeGeneration(generations.others(), sink);
    }

    static SessionGenerations readGenerations(ByteSource source) {
        return new SessionGenerations(readGeneration(source), readGeneration(source));
    }

    static void writeGeneration(Generation generation, ByteSink sink) {
        sink.varint(generation.counter()).int64(generation.random());
    }

    /** @throws MalformedBytesException for a negative boot counter */
    static Generation readGeneration(ByteSource source) {
        long counter = source.varint();
        if (counter < 0) {
            throw new MalformedBytesException("a boot counter of " + Long.toUnsignedString(counter));
        }
        return new Generation(counter, source.int64());
    }
}
