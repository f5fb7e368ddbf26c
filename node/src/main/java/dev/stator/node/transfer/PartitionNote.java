package dev.stator.node.transfer;

import dev.stator.node.port.Change;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a node notes on its disk about a partition that moves to it, or that has moved away.
 *
 * @param placementVersion of {@link Stage#JOINING} and {@link Stage#FILLED}: the version under which this node joins
 * @param since of {@link Stage#LEFT}: when this node found that it no longer owns the partition, in milliseconds since
 *     1970
 * @param copied the owners whose records are all here
 * @param source the owner whose records are being copied
 * @param after the last key copied from it
 */
record PartitionNote(
        Stage stage,
        int placementVersion,
        long since,
        List<DiskId> copied,
        Optional<DiskId> source,
        Optional<Key> after) {

    enum Stage {
        NONE,
        /** Older data of the partition is dropped, and other owners' records are being copied. */
        JOINING,
        FILLED,
        /** This node no longer owns the partition, and has not dropped its data yet. */
        LEFT
    }

    /** The code of each stage on disk is its place here. The list only grows at its end. */
    private static final List<Stage> STAGES = List.of(Stage.NONE, Stage.JOINING, Stage.FILLED, Stage.LEFT);

    static final PartitionNote NONE =
            new PartitionNote(Stage.NONE, 0, 0, List.of(), Optional.empty(), Optional.empty());

    PartitionNote {
        copied = List.copyOf(copied);
    }

    static PartitionNote joining(int placementVersion) {
        return new PartitionNote(Stage.JOINING, placementVersion, 0, List.of(), Optional.empty(), Optional.empty());
    }

    static PartitionNote filled(int placementVersion) {
        return new PartitionNote(Stage.FILLED, placementVersion, 0, List.of(), Optional.empty(), Optional.empty());
    }

    static PartitionNote left(long since) {
        return new PartitionNote(Stage.LEFT, 0, since, List.of(), Optional.empty(), Optional.empty());
    }

    /** Is this node the joining owner under this placement version? */
    boolean isOf(int version) {
        return isOfJoiningOwner() && placementVersion == version;
    }

    boolean isOfJoiningOwner() {
        return stage == Stage.JOINING || stage == Stage.FILLED;
    }

    static String name(int partition) {
        return "transfer." + partition;
    }

    Change change(int partition) {
        ByteSink sink = new ByteSink(64)
                .int8(STAGES.indexOf(stage))
                .varint(placementVersion)
                .varint(since);
        sink.varint(copied.size());
        copied.forEach(diskId -> sink.int64(diskId.high()).int64(diskId.low()));
        sink.int8(source.isPresent() ? 1 : 0);
        source.ifPresent(diskId -> sink.int64(diskId.high()).int64(diskId.low()));
        sink.int8(after.isPresent() ? 1 : 0);
        after.ifPresent(key -> sink.sized(key.bytes()));
        return new Change.PutNote(name(partition), sink.toByteArray());
    }

    static PartitionNote read(Optional<byte[]> note) {
        if (note.isEmpty()) {
            return NONE;
        }
        ByteSource source = new ByteSource(note.get());
        Stage stage = STAGES.get(source.int8());
        int version = source.count(Integer.MAX_VALUE);
        long since = source.varint();
        List<DiskId> copied = new ArrayList<>();
        for (int left = source.count(Byte.MAX_VALUE); left > 0; left--) {
            copied.add(new DiskId(source.int64(), source.int64()));
        }
        Optional<DiskId> from =
                source.int8() == 1 ? Optional.of(new DiskId(source.int64(), source.int64())) : Optional.empty();
        Optional<Key> after = source.int8() == 1 ? Optional.of(Key.of(source.sized(Key.MAX_BYTES))) : Optional.empty();
        return new PartitionNote(stage, version, since, copied, from, after);
    }
}
