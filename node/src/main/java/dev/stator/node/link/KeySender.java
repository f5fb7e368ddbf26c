package dev.stator.node.link;

import dev.stator.node.link.KeyQueue.Waiting;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.KeyState;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sends the states of keys to one store (PROTOCOL rules 22, 23 and 25):
 *
 * <ol>
 *   <li>Keys wait in a {@link KeyQueue}. In their turn their newest states are read, unless a scan has just done
 *       so, and sent in a batch.
 *   <li>A window limits the bytes on their way. It grows with quick answers, and halves with slow ones.
 *   <li>A large state waits in a queue of its own for the {@link ChunkSender}.
 *   <li>A key that was not kept is tried again in the next second, without bytes until the other store asks for them.
 *   <li>A key that finds no room, or fails {@value #ATTEMPTS_MAX} times, is left to the comparison.
 * </ol>
 */
@ForReleasesWithout(Addition.LINK_QUORUMS)
final class KeySender {
    /** Learns of each key that will not be sent. */
    interface DropListener {
        void forgotten(int partition, long since);
    }

    // For all shards of a node together.
    private static final long QUEUE_BYTES_MAX = 6 << 20;
    private static final long LARGE_BYTES_MAX = 1 << 20;
    private static final long RETRY_BYTES_MAX = 1 << 20;
    private static final long WINDOW_BYTES_MAX = 4 << 20;

    private static final long WINDOW_BYTES_MIN = 32 << 10;
    private static final long BATCH_BYTES_MAX = 1 << 20;
    private static final int PER_STATE_BYTES = 512;
    private static final int ATTEMPTS_MAX = 3;
    /** A client's write waits behind no more keys of a scan. */
    private static final int SCANNED_MAX = 256;

    private static final long GATHER_MILLIS = 10;
    private static final long QUICK_MILLIS = 1_000;

    /** A state that was read longer ago is not sent, since messages have an age (PROTOCOL rule 15). */
    static final long READ_MILLIS_MAX = 2_000;

    private final LinkContext context;
    private final Destination destination;
    private final DropListener onDrop;
    private final KeyQueue queue;
    private final KeyQueue retries;
    private final KeyQueue large;
    private final ChunkSender chunks;
    private final List<Batch> batches = new ArrayList<>();
    private long windowBytes = WINDOW_BYTES_MIN;
    private long sentBytes;
    private boolean isGathering;

    KeySender(LinkContext context, Destination destination, DropListener onDrop) {
        this.context = context;
        this.destination = destination;
        this.onDrop = onDrop;
        this.queue = new KeyQueue(QUEUE_BYTES_MAX / context.settings.shards());
        this.retries = new KeyQueue(RETRY_BYTES_MAX / context.settings.shards());
        this.large = new KeyQueue(LARGE_BYTES_MAX / context.settings.shards());
        this.chunks = new ChunkSender(context, destination, large, this::retry);
    }

    void add(Key key, long since, boolean withBytes) {
        add(new Waiting(key, since, withBytes, 0));
    }

    void add(Waiting one) {
        add(queue, one);
        gather();
    }

    boolean hasRoomForScanned() {
        return waiting() <= SCANNED_MAX && queue.scannedBytes() <= WINDOW_BYTES_MAX / 2 / context.settings.shards();
    }

    /** Called each second while the store is up. */
    void tick() {
        while (retries.size() > 0) {
            add(queue, retries.remove());
        }
        chunks.resume();
        gather();
    }

    /** How many keys wait for their turn. */
    int waiting() {
        return queue.size() + retries.size() + large.size();
    }

    /** Since when the oldest key waits or is on its way; {@link Long#MAX_VALUE} without any. */
    long waitingSince() {
        return Stream.concat(
                        Stream.of(queue.all(), retries.all(), large.all(), chunks.underWay()),
                        batches.stream().map(batch -> batch.keys))
                .flatMap(Collection::stream)
                .mapToLong(Waiting::since)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private void add(KeyQueue to, Waiting one) {
        if (one.failures() >= ATTEMPTS_MAX && destination.mayForget() || !to.add(one)) {
            onDrop.forgotten(one.key().partition(context.settings.partitions()), one.since());
        }
    }

    private void retry(Waiting one) {
        add(retries, new Waiting(one.key(), one.since(), false, one.failures() + 1));
    }

    /** What became of the state at this place of a request. */
    static LinkReply.Outcome outcome(LinkReply reply, int place) {
        return reply instanceof LinkReply.Outcomes all && place < all.outcomes().size()
                ? all.outcomes().get(place)
                : LinkReply.Outcome.LATER;
    }

    private void gather() {
        if (!isGathering && queue.size() > 0 && sentBytes < windowBytes && destination.isUp()) {
            isGathering = true;
            context.ports.timers().after(GATHER_MILLIS, () -> {
                Batch batch = new Batch();
                batches.add(batch);
                batch.fill();
            });
        }
    }

    /** Reads one state after the other, so that it holds at most one beyond its limit. */
    private final class Batch {
        private final long begun = context.now();
        private final List<Waiting> keys = new ArrayList<>();
        private final List<Reply.KeyRecord> records = new ArrayList<>();
        private long readAt = begun; // of the oldest state
        private int reads;
        private long bytes;

        void fill() {
            boolean isFull = reads++ == LinkRequest.States.KEYS_MAX
                    || bytes >= Math.min(BATCH_BYTES_MAX, windowBytes / 2)
                    || context.now() - begun > READ_MILLIS_MAX / 10;
            if (isFull || queue.size() == 0) {
                send();
                return;
            }
            Waiting first = queue.remove();
            Waiting next = new Waiting(first.key(), first.since(), first.withBytes(), first.failures());
            KeyQueue.Scanned scanned = first.scanned();
            if (scanned != null && context.now() - scanned.at() <= READ_MILLIS_MAX / 2) {
                readAt = Math.min(readAt, scanned.at());
                take(next, scanned.state());
                fill();
                return;
            }
            keys.add(next); // it counts for the lag while it is read
            context.shard.read(
                    next.key(),
                    RecordReader.of(
                            record -> {
                                take(keys.removeLast(), record.state());
                                fill();
                            },
                            () -> {
                                context.readFailed();
                                retry(keys.removeLast());
                                fill();
                            }));
        }

        private void take(Waiting one, KeyState whole) {
            if (!context.sends(one.key(), whole)) {
                return;
            }
            KeyState state = one.withBytes() ? whole : whole.withoutBytes();
            if (chunks.isNeededFor(state)) {
                add(large, one);
                chunks.resume();
            } else {
                keys.add(one);
                records.add(new Reply.KeyRecord(one.key(), state));
                bytes += PER_STATE_BYTES + one.key().bytes().length + state.valueBytes();
            }
        }

        private void send() {
            if (keys.isEmpty() || !destination.isUp() || context.now() - readAt > READ_MILLIS_MAX) {
                batches.remove(this);
                keys.forEach(KeySender.this::retry);
            } else {
                sentBytes += bytes;
                destination.ask(new LinkRequest.States(records, isBacklog()), this::answered);
            }
            isGathering = false;
            gather();
        }

        private boolean isBacklog() {
            long old = keys.stream()
                    .filter(one -> one.since() <= context.unknownAge())
                    .count();
            return 2 * old > keys.size() && destination.level() >= LinkRequest.States.BACKLOG_LEVEL;
        }

        private void answered(LinkReply reply) {
            batches.remove(this);
            boolean isAnyTaken = false;
            for (int i = 0; i < keys.size(); i++) {
                Waiting one = keys.get(i);
                LinkReply.Outcome outcome = outcome(reply, i);
                isAnyTaken |= outcome != LinkReply.Outcome.LATER;
                if (outcome == LinkReply.Outcome.BYTES_MISSING && !one.withBytes()) {
                    add(queue, new Waiting(one.key(), one.since(), true, one.failures()));
                } else if (outcome != LinkReply.Outcome.KEPT) {
                    retry(one);
                }
            }
            if (!isAnyTaken || context.now() - begun > QUICK_MILLIS) {
                chunks.shrinkIfSlow(bytes, context.now() - begun);
                windowBytes = Math.max(WINDOW_BYTES_MIN, windowBytes / 2);
            } else if (2 * sentBytes >= windowBytes) {
                windowBytes = Math.min(WINDOW_BYTES_MAX / context.settings.shards(), windowBytes + bytes / 2);
            }
            sentBytes -= bytes;
            gather();
        }
    }
}
