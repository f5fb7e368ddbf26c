package dev.stator.node.link;

import dev.stator.node.link.KeyQueue.Waiting;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StateCodec;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the states that would occupy a link for long, one key at a time (PROTOCOL rule 32):
 *
 * <ol>
 *   <li>It offers the newest state without its bytes. If the other store keeps it, the key is done.
 *   <li>Otherwise the encoded state follows in chunks, one at a time, so that other requests pass between them.
 *   <li>It offers the state again after the last chunk, and every {@value #OFFER_MILLIS} ms before: another owner may
 *       have sent it meanwhile. A key that has changed goes back to the {@link KeySender}.
 * </ol>
 *
 * A chunk is as large as the link carries in about half a second.
 */
final class ChunkSender {
    private static final int CHUNK_BYTES_MIN = 32 << 10;
    private static final int CHUNK_BYTES_MAX = 2 << 20;
    private static final long QUICK_MILLIS = 400;
    private static final long SLOW_MILLIS = 1_000;
    private static final long OFFER_MILLIS = 5_000;
    private static final long PAUSE_MILLIS = 1_000;

    private final LinkContext context;
    private final Destination destination;
    private final KeyQueue queue;
    private final Consumer<Waiting> retry;
    private @Nullable Upload running;
    private int chunkBytes = 2 * CHUNK_BYTES_MIN;

    /** @param retry gets the keys of the queue that did not arrive */
    ChunkSender(LinkContext context, Destination destination, KeyQueue queue, Consumer<Waiting> retry) {
        this.context = context;
        this.destination = destination;
        this.queue = queue;
        this.retry = retry;
    }

    boolean isNeededFor(KeyState state) {
        return state.valueBytes() > chunkBytes && state.isWhole() && destination.takesChunks();
    }

    /** Makes chunks smaller if a request of that size took long. A small one says nothing about the bandwidth. */
    void shrinkIfSlow(long bytes, long millis) {
        if (millis > SLOW_MILLIS && bytes > CHUNK_BYTES_MIN) {
            chunkBytes = (int) Math.max(CHUNK_BYTES_MIN, Math.min(chunkBytes, bytes * QUICK_MILLIS / millis));
        }
    }

    /** The key that has left the queue and has not arrived yet, if any. */
    List<Waiting> underWay() {
        return running == null ? List.of() : List.of(running.waiting);
    }

    void resume() {
        if (running == null && queue.size() > 0 && destination.isUp()) {
            running = new Upload(queue.remove());
            context.ports.timers().after(0, running::read);
        }
    }

    private final class Upload {
        private final Waiting waiting;
        private byte[] encoded = {};
        private long digest;
        private int received;
        private long readAt;

        Upload(Waiting waiting) {
            this.waiting = waiting;
        }

        void read() {
            readAt = context.now();
            context.shard.read(waiting.key(), RecordReader.of(record -> offer(record.state()), () -> end(false)));
        }

        private void offer(KeyState state) {
            if (!context.sends(waiting.key(), state)
                    || !destination.isUp()
                    || context.now() - readAt > KeySender.READ_MILLIS_MAX) {
                end(false);
                return;
            }
            Reply.KeyRecord record = new Reply.KeyRecord(waiting.key(), state.withoutBytes());
            destination.ask(
                    new LinkRequest.States(List.of(record)), reply -> answered(state, KeySender.outcome(reply, 0)));
        }

        private void answered(KeyState state, LinkReply.Outcome outcome) {
            if (outcome != LinkReply.Outcome.BYTES_MISSING) {
                end(outcome == LinkReply.Outcome.KEPT);
                return;
            }
            if (encoded.length == 0) {
                ByteSink sink = new ByteSink((int) state.valueBytes() + CHUNK_BYTES_MIN);
                StateCodec.write(state, sink);
                encoded = sink.toByteArray();
                digest = state.digest();
            }
            if (digest == state.digest() && received < encoded.length && destination.takesChunks()) {
                sendChunk();
            } else {
                end(false);
            }
        }

        private void sendChunk() {
            long sentAt = context.now();
            byte[] bytes = Arrays.copyOfRange(encoded, received, Math.min(encoded.length, received + chunkBytes));
            destination.ask(new LinkRequest.Chunk(waiting.key(), digest, encoded.length, received, bytes), reply -> {
                long millis = context.now() - sentAt;
                received = reply instanceof LinkReply.Received there ? there.bytes() : 0;
                shrinkIfSlow(bytes.length, millis);
                if (received > 0 && millis < QUICK_MILLIS) {
                    chunkBytes = Math.min(CHUNK_BYTES_MAX, Math.max(chunkBytes, 2 * bytes.length));
                }
                if (received == 0) { // the answer to the next first chunk says where to go on
                    context.ports.timers().after(PAUSE_MILLIS, this::read);
                } else if (received < encoded.length && destination.isUp() && context.now() - readAt < OFFER_MILLIS) {
                    sendChunk();
                } else {
                    read();
                }
            });
        }

        private void end(boolean isKept) {
            running = null;
            if (!isKept) {
                retry.accept(waiting);
            }
            resume();
        }
    }
}
