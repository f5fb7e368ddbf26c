package dev.stator.node.http.message;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Sends a long body in chunks. After some chunks the loop serves other connections, so that the large versions of one
 * hot key do not delay all clients (FAILURES 83). On one loop.
 */
public final class BodyChunks implements ChunkedInput<ByteBuf> {
    private static final int CHUNKS_PER_TURN = 4;

    private final int length;
    private final Deque<Body.Part> parts;
    private final Runnable nextTurn;
    private int from; // the next byte of the first part
    private long progress;
    private int chunksLeft = CHUNKS_PER_TURN;

    /** @param nextTurn called when the turn has sent its chunks; resumes the transfer in a later turn */
    BodyChunks(Body body, Runnable nextTurn) {
        this.length = body.length();
        this.parts = new ArrayDeque<>(body.parts());
        this.nextTurn = nextTurn;
    }

    @Override
    public boolean isEndOfInput() {
        return progress == length;
    }

    /** Null when it is the turn of other connections. */
    @Override
    public @Nullable ByteBuf readChunk(ByteBufAllocator allocator) {
        if (chunksLeft == 0) {
            chunksLeft = CHUNKS_PER_TURN;
            nextTurn.run();
            return null;
        }
        chunksLeft--;
        Body.Part part = parts.element();
        while (from >= part.size()) {
            parts.remove();
            part = parts.element();
            from = 0;
        }
        ByteBuf chunk = Unpooled.wrappedBuffer(part.chunk(from));
        from += Body.CHUNK_BYTES;
        progress += chunk.readableBytes();
        return chunk;
    }

    @Override
    @SuppressWarnings("deprecation") // the interface requires this method
    public @Nullable ByteBuf readChunk(ChannelHandlerContext context) {
        return readChunk(context.alloc());
    }

    @Override
    public long length() {
        return length;
    }

    /** The number of bytes that the connection has taken. */
    @Override
    public long progress() {
        return progress;
    }

    @Override
    public void close() {
        parts.clear();
    }
}
