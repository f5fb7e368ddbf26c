package dev.stator.node.wire;

import dev.stator.node.message.SessionGenerations;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.ring.DiskId;

/**
 * The answer of a node that accepts a {@link Hello}. A later release may append fields; those that an earlier one does
 * not send are read as 0.
 *
 * @param level the {@link MessageCodec#LEVEL} of the called node
 * @param silenceMillisMax how long the called node keeps a connection on which nothing arrives
 */
record Welcome(DiskId diskId, long session, SessionGenerations generations, int level, int silenceMillisMax) {
    void write(ByteSink sink) {
        Hello.writeDiskId(diskId, sink);
        Hello.writeGenerations(generations, sink.int64(session));
        sink.varint(level).varint(silenceMillisMax);
    }

    static Welcome read(ByteSource source) {
        return new Welcome(
                Hello.readDiskId(source),
                source.int64(),
                Hello.readGenerations(source),
                appended(source),
                appended(source));
    }

    private static int appended(ByteSource source) {
        return source.remaining() == 0 ? 0 : source.count(Integer.MAX_VALUE);
    }
}
