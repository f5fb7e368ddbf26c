package dev.stator.node.wire;

import dev.stator.node.message.SessionGenerations;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.ring.DiskId;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;

/**
 * The answer of a node that accepts a {@link Hello}. A later release may append fields, which an earlier one does not
 * send.
 *
 * @param level the {@link MessageCodec#LEVEL} of the called node
 * @param silenceMillisMax how long the called node keeps a connection on which nothing arrives
 * @param servingMillis for how long the called node has served clients. A release without a warm-up does not say it,
 *     and counts as having always served them
 */
@ForReleasesWithout(Addition.WARM_UP)
record Welcome(
        DiskId diskId,
        long session,
        SessionGenerations generations,
        int level,
        int silenceMillisMax,
        int servingMillis) {
    void write(ByteSink sink) {
        Hello.writeDiskId(diskId, sink);
        Hello.writeGenerations(generations, sink.int64(session));
        sink.varint(level).varint(silenceMillisMax).varint(servingMillis);
    }

    static Welcome read(ByteSource source) {
        return new Welcome(
                Hello.readDiskId(source),
                source.int64(),
                Hello.readGenerations(source),
                appended(source, 0),
                appended(source, 0),
                appended(source, Integer.MAX_VALUE));
    }

    private static int appended(ByteSource source, int ifMissing) {
        return source.remaining() == 0 ? ifMissing : source.count(Integer.MAX_VALUE);
    }
}
