package dev.stator.node.wire;

import dev.stator.node.message.Arc;
import dev.stator.node.message.Fence;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.PurgeStep;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.StateCodec;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes the messages that compare Merkle trees, by the conventions of {@link MessageCodec}. */
public final class MerkleCodec {
    /** More than any answer has: the keys of the request, and as many again that only the answering node has. */
    private static final int DIFFERENCES_MAX = 4 * MerkleRequest.CompareKeys.KEYS_MAX;

    /** A step's code is its index: append only. */
    public static final List<PurgeStep> STEPS = List.of(PurgeStep.COMPARE, PurgeStep.HOLD, PurgeStep.NOTE);

    private MerkleCodec() {}

    static void writeRequest(MerkleRequest request, ByteSink sink) {
        switch (request) {
            case MerkleRequest.CompareLeaves leaves -> writeSum(leaves.root(), sink);
            case MerkleRequest.CompareParts parts -> writeArc(parts.arc(), sink).flag(parts.isSynced());
            case MerkleRequest.CompareKeys stretch -> {
                sink.varint(stretch.leaf()).flag(stretch.reachesEnd());
                writeKey(stretch.after(), sink);
                writeKeySums(stretch.keys(), sink);
                stretch.arc().ifPresent(arc -> writeArc(arc, sink));
            }
            case MerkleRequest.CompareTombstones tombstones -> {
                writeKeySums(tombstones.keys(), sink);
                if (tombstones.linkSet() != 0) { // a store has links only when all of its nodes read this
                    sink.int64(tombstones.linkSet()).int8(STEPS.indexOf(tombstones.step()));
                }
            }
            case MerkleRequest.ComparePast past -> {
                sink.sized(past.key().bytes());
                writeSum(past.sum(), sink);
                StateCodec.writeDots(past.past(), sink.flag(past.isForGood()));
            }
        }
    }

    static MerkleRequest readCompareKeys(RequestId id, Fence fence, int partition, boolean hasArc, ByteSource source) {
        int leaf = source.count(LeafId.PER_PARTITION - 1);
        boolean reachesEnd = source.flag();
        Optional<Key> after = readOptionalKey(source);
        List<MerkleRequest.KeySum> keys = readKeySums(MerkleRequest.CompareKeys.KEYS_MAX, source);
        Optional<Arc> arc = hasArc ? Optional.of(readArc(source)) : Optional.empty();
        return new MerkleRequest.CompareKeys(id, fence, partition, leaf, arc, after, keys, reachesEnd);
    }

    public static ByteSink writeArc(Arc arc, ByteSink sink) {
        return sink.int64(arc.first()).varint(arc.bits());
    }

    public static Arc readArc(ByteSource source) {
        return new Arc(source.int64(), source.count(Arc.BITS_MAX));
    }

    static MerkleRequest readCompareTombstones(
            RequestId id, Fence fence, int partition, boolean isLinked, ByteSource source) {
        List<MerkleRequest.KeySum> keys = readKeySums(MerkleRequest.CompareTombstones.KEYS_MAX, source);
        long linkSet = isLinked ? source.int64() : 0;
        PurgeStep step = isLinked ? source.oneOf(STEPS) : PurgeStep.COMPARE;
        return new MerkleRequest.CompareTombstones(id, fence, partition, linkSet, step, keys);
    }

    static MerkleRequest readComparePast(RequestId id, Fence fence, int partition, ByteSource source) {
        Key key = MessageCodec.readKey(source);
        LeafSum sum = readSum(source);
        boolean isForGood = source.flag();
        return new MerkleRequest.ComparePast(id, fence, partition, key, sum, StateCodec.readDots(source), isForGood);
    }

    public static void writeKeySums(List<MerkleRequest.KeySum> keys, ByteSink sink) {
        sink.list(keys, key -> writeSum(key.sum(), sink.sized(key.key().bytes())));
    }

    public static List<MerkleRequest.KeySum> readKeySums(int countMax, ByteSource source) {
        return source.list(countMax, item -> new MerkleRequest.KeySum(MessageCodec.readKey(item), readSum(item)));
    }

    public static void writeKeys(List<Key> keys, ByteSink sink) {
        sink.list(keys, key -> sink.sized(key.bytes()));
    }

    public static List<Key> readObjected(ByteSource source) {
        return source.list(MerkleRequest.CompareTombstones.KEYS_MAX, MessageCodec::readKey);
    }

    public static void writeLeaves(Map<Integer, LeafSum> sums, ByteSink sink) {
        sink.varint(sums.size());
        sums.forEach((leaf, sum) -> writeSum(sum, sink.varint(leaf)));
    }

    public static Map<Integer, LeafSum> readLeaves(ByteSource source) {
        int count = source.count(LeafId.PER_PARTITION);
        Map<Integer, LeafSum> sums = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            sums.put(source.count(LeafId.PER_PARTITION - 1), readSum(source));
        }
        return sums;
    }

    static Reply.Differences readDifferences(RequestId id, ByteSource source) {
        Optional<Key> upTo = readOptionalKey(source);
        return new Reply.Differences(id, source.list(DIFFERENCES_MAX, MessageCodec::readKey), upTo);
    }

    static ByteSink writeKey(Optional<Key> key, ByteSink sink) {
        return key.isPresent() ? sink.flag(true).sized(key.get().bytes()) : sink.flag(false);
    }

    static Optional<Key> readOptionalKey(ByteSource source) {
        return source.flag() ? Optional.of(MessageCodec.readKey(source)) : Optional.empty();
    }

    public static int readPartition(ByteSource source) {
        return source.count(Integer.MAX_VALUE);
    }

    private static void writeSum(LeafSum sum, ByteSink sink) {
        sink.int64(sum.high()).int64(sum.low());
    }

    static LeafSum readSum(ByteSource source) {
        return new LeafSum(source.int64(), source.int64());
    }
}
