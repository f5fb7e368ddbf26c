package dev.stator.node.wire;

import dev.stator.node.message.Fence;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.PageRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.StateCodec;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;

/** Encodes the questions for a partition's records and their answers, by the conventions of {@link MessageCodec}. */
public final class PageCodec {
    private PageCodec() {}

    static void writeRequest(PageRequest request, ByteSink sink) {
        MerkleCodec.writeKey(request.after(), sink);
        if (!request.held().isEmpty()) {
            sink.list(request.held(), sink::int64);
        }
    }

    /** Reads a request that has digests. */
    static PageRequest readPageRequest(RequestId id, Fence fence, int partition, ByteSource source) {
        Optional<Key> after = MerkleCodec.readOptionalKey(source);
        return new PageRequest(id, fence, partition, after, source.list(PageRequest.HELD_MAX, ByteSource::int64));
    }

    static void writeRequest(KeysRequest request, ByteSink sink) {
        sink.varint(request.count());
        MerkleCodec.writeKey(request.after(), sink);
        MerkleCodec.writeKey(request.prefix(), sink);
        sink.varint(request.recordsMax()).flag(request.withValues());
        if (request.valuesSince() > 0) {
            sink.varint(request.valuesSince());
        }
    }

    static KeysRequest readKeysRequest(RequestId id, Fence fence, int partition, ByteSource source) {
        return new KeysRequest(
                id,
                fence,
                partition,
                MerkleCodec.readPartition(source),
                MerkleCodec.readOptionalKey(source),
                MerkleCodec.readOptionalKey(source),
                source.count(Reply.Page.RECORDS_MAX),
                source.flag());
    }

    public static void writeRecords(List<Reply.KeyRecord> records, ByteSink sink) {
        sink.list(
                records,
                record ->
                        StateCodec.write(record.state(), sink.sized(record.key().bytes())));
    }

    static Reply.Page readPage(RequestId id, ByteSource source) {
        boolean isLast = source.flag();
        return new Reply.Page(id, readRecords(source), isLast);
    }

    static Reply.Keys readKeys(RequestId id, ByteSource source) {
        Optional<Key> upTo = MerkleCodec.readOptionalKey(source);
        return new Reply.Keys(id, readRecords(source), upTo);
    }

    public static List<Reply.KeyRecord> readRecords(ByteSource source) {
        return source.list(
                Reply.Page.RECORDS_MAX, item -> new Reply.KeyRecord(MessageCodec.readKey(item), StateCodec.read(item)));
    }
}
