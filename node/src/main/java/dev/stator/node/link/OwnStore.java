package dev.stator.node.link;

import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.port.Clock;
import dev.stator.ring.Key;
import java.util.List;
import java.util.function.Consumer;

/** Serves what linked stores ask of this shard. A purge asks it too, as one more of the stores. */
final class OwnStore implements Destination {
    private static final long CHUNKS_BYTES_MAX = 32 << 20; // for all shards of a node together
    private static final long CHUNKS_IDLE_MILLIS_MAX = 20_000;

    private final LinkContext context;
    private final ChunkBuffers chunks;
    private final LinkedWriteQueue queue;
    private final KeySender sender;

    OwnStore(LinkContext context) {
        this.context = context;
        this.chunks = new ChunkBuffers(CHUNKS_BYTES_MAX / context.settings.shards());
        this.queue = new LinkedWriteQueue(context);
        this.sender = new KeySender(context, this, (partition, since) -> {}); // the next round sends the key again
    }

    void serve(LinkRequest request, Clock.Ticks arrived, Consumer<LinkReply> then) {
        switch (request) {
            case LinkRequest.Hello _ -> then.accept(new LinkReply.Welcome(context.profile(), context.details()));
            case LinkRequest.Chunk chunk -> then.accept(new LinkReply.Received(chunks.add(chunk, context.now())));
            case LinkRequest.States states -> {
                List<Reply.KeyRecord> records =
                        states.records().stream().map(chunks::completed).toList();
                queue.add(records, states.isBacklog(), arrived, states.isBacklog() ? paced(records, then) : then);
            }
            case LinkRequest.Tombstones tombstones -> OwnerAnswers.tombstones(context, tombstones, then);
            case LinkRequest.OfPartition sums -> OwnerAnswers.sums(context, sums, then);
        }
    }

    /** The answer waits for the background budget, so the sender's window slows the backlog down. */
    private Consumer<LinkReply> paced(List<Reply.KeyRecord> records, Consumer<LinkReply> then) {
        int count = records.size();
        long bytes = records.stream()
                .mapToLong(record -> record.state().valueBytes())
                .sum();
        return reply -> context.payForCopies(count, bytes, () -> then.accept(reply));
    }

    void tick() {
        sender.tick();
        chunks.expire(context.links.isEmpty() ? Long.MAX_VALUE : context.now() - CHUNKS_IDLE_MILLIS_MAX);
    }

    @Override
    public int level() {
        return 0;
    }

    @Override
    public boolean mayForget() {
        return true;
    }

    @Override
    public boolean isUp() {
        return true;
    }

    @Override
    public int partitions() {
        return context.settings.partitions();
    }

    @Override
    public void ask(LinkRequest request, Consumer<LinkReply> then) {
        serve(request, context.ports.clock().monotonic(), then);
    }

    @Override
    public void send(Key key) {
        sender.add(key, context.now(), true);
    }
}
