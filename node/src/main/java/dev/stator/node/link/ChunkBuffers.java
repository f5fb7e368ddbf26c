package dev.stator.node.link;

import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.node.version.StateCodec;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.Map;

/**
 * Collects the chunks of large states in memory (PROTOCOL rule 32). Chunks change no record: they supply the bytes for
 * an equal state that arrives later, so their age does not matter to rule 15.
 */
final class ChunkBuffers {
    private record Name(Key key, long digest) {}

    private static final class Buffer {
        private final byte[] bytes;
        private int filled;
        private long usedAt;

        Buffer(int size) {
            this.bytes = new byte[size];
        }
    }

    private final Map<Name, Buffer> buffers = new HashMap<>();
    private final long bytesMax;

    /** @param bytesMax for all states together; a single state may be larger */
    ChunkBuffers(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns how many bytes of the state are here. The sender goes on from there. */
    int add(LinkRequest.Chunk chunk, long now) {
        Name name = new Name(chunk.key(), chunk.digest());
        if (!buffers.containsKey(name) && !hasRoomFor(chunk.size())) {
            return 0;
        }
        Buffer buffer = buffers.computeIfAbsent(name, _ -> new Buffer(chunk.size()));
        if (chunk.size() == buffer.bytes.length && chunk.offset() <= buffer.filled) {
            System.arraycopy(chunk.bytes(), 0, buffer.bytes, chunk.offset(), chunk.bytes().length);
            buffer.filled = Math.max(buffer.filled, chunk.offset() + chunk.bytes().length);
        }
        buffer.usedAt = now;
        return buffer.filled;
    }

    private boolean hasRoomFor(int size) {
        long used = buffers.values().stream()
                .mapToLong(buffer -> buffer.bytes.length)
                .sum();
        return used == 0 || used + size <= bytesMax;
    }

    /** Adds the bytes to the record if all its chunks are here, and frees their memory. */
    Reply.KeyRecord completed(Reply.KeyRecord record) {
        if (buffers.isEmpty() || record.state().isWhole()) {
            return record;
        }
        Name name = new Name(record.key(), record.state().digest());
        Buffer buffer = buffers.get(name);
        if (buffer == null || buffer.filled < buffer.bytes.length) {
            return record;
        }
        buffers.remove(name);
        try {
            KeyState whole = StateCodec.read(new ByteSource(buffer.bytes));
            return whole.equals(record.state()) ? new Reply.KeyRecord(record.key(), whole) : record;
        } catch (MalformedBytesException e) {
            return record; // the owners ask for the bytes again
        }
    }

    /** Drops the states that have got no chunk since that time. */
    void expire(long since) {
        buffers.values().removeIf(buffer -> buffer.usedAt < since);
    }
}
