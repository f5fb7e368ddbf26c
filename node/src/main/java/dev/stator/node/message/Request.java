package dev.stator.node.message;

import dev.stator.node.version.KeyState;
import dev.stator.ring.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A question about one key. The receiver answers within {@code timeoutMillis} of sending, or not at all. */
public sealed interface Request extends Message {
    RequestId id();

    Key key();

    int timeoutMillis();

    /** The epoch of the sender's ring. */
    long epoch();

    /** The request after a wait of {@code millis}, which its deadlines lose; null if its time is over. */
    default @Nullable Request aged(long millis) {
        if (timeoutMillis() <= millis) {
            return null;
        }
        int left = (int) (timeoutMillis() - millis);
        return switch (this) {
            case Read read -> new Read(read.id, read.fence, read.key, left, read.digest);
            case Ask ask -> new Ask(ask.id, ask.fence, ask.key, left);
            case ReadHint read -> new ReadHint(read.id, read.fence, read.key, left, read.withValues);
            case Write write -> new Write(write.id, write.fence, write.key, left, write.state, write.isSynced);
            case WriteRun run -> new WriteRun(run.id, run.fence, left, run.records);
            case Hint hint -> new Hint(hint.id, hint.fence, hint.key, left, hint.state);
            case Forward it -> {
                int startBy = (int) Math.max(0, it.startByMillis - millis);
                int waited = (int) (it.waitedMillis + millis);
                yield new Forward(
                        it.id, it.epoch, left, startBy, it.askFirst, it.last, it.asFallback, it.write, waited);
            }
            case Confirm confirm -> new Confirm(confirm.id, confirm.epoch, confirm.key, left, confirm.forward);
        };
    }

    /** A request that a replica serves from its own disk, under the sender's fence. */
    sealed interface ToReplica extends Request {
        Fence fence();

        @Override
        default long epoch() {
            return fence().epoch();
        }
    }

    /**
     * "What do you hold?" Answered by {@link Reply.State}, or by {@link Reply.Same} if {@code digest} is not 0 and
     * equals the {@link KeyState#digest} of the replica's state.
     */
    record Read(RequestId id, Fence fence, Key key, int timeoutMillis, long digest) implements ToReplica {}

    /** "What do you know?" (PROTOCOL §1). Answered by {@link Reply.State} without bytes. */
    record Ask(RequestId id, Fence fence, Key key, int timeoutMillis) implements ToReplica {}

    /** "Which hint do you keep?" (PROTOCOL rule 36). Answered by {@link Reply.State}. */
    record ReadHint(RequestId id, Fence fence, Key key, int timeoutMillis, boolean withValues) implements ToReplica {}

    /**
     * "Merge this and keep it." The whole state after a put, without bytes that the receiver should have. Answered by
     * {@link Reply.Kept} once durable, or by {@link Reply.NeedWhole} if bytes of another live version are missing
     * (PROTOCOL rule 5).
     *
     * @param isSynced whether the acknowledgement waits for an fsync in Buffered stores too, since the sender will
     *     delete its own copy. Such a sender also leaves it to the receiver to tell linked stores
     */
    record Write(RequestId id, Fence fence, Key key, int timeoutMillis, KeyState state, boolean isSynced)
            implements ToReplica {
        /** A write whose acknowledgement is as durable as the store's are. */
        public Write(RequestId id, Fence fence, Key key, int timeoutMillis, KeyState state) {
            this(id, fence, key, timeoutMillis, state, false);
        }
    }

    /**
     * "Merge these and keep them." A run has the states of neighbouring keys of one partition, in the order of a scan.
     * Answered by {@link Reply.Kept} once all are durable, and otherwise as the {@link Write} of a state that was not
     * kept. Other states may have been kept then.
     */
    record WriteRun(RequestId id, Fence fence, int timeoutMillis, List<Reply.KeyRecord> records) implements ToReplica {
        public static final int RECORDS_MAX = 256;

        public WriteRun {
            records = List.copyOf(records);
            if (records.isEmpty() || records.size() > RECORDS_MAX) {
                throw new IllegalArgumentException("a run of " + records.size() + " records");
            }
            for (int i = 1; i < records.size(); i++) {
                if (!records.get(i).follows(records.get(i - 1))) {
                    throw new IllegalArgumentException("the keys of a run do not ascend by position");
                }
            }
        }

        /** The first key. */
        @Override
        public Key key() {
            return records.get(0).key();
        }

        public Key lastKey() {
            return records.getLast().key();
        }

        @Override
        public long valueBytes() {
            return Reply.KeyRecord.valueBytes(records);
        }
    }

    /**
     * "Keep this for an owner that I cannot reach, and deliver it later" (PROTOCOL §5). The whole state, sent to a node
     * that is no owner. Answered as {@link Write} is.
     */
    record Hint(RequestId id, Fence fence, Key key, int timeoutMillis, KeyState state) implements ToReplica {}

    /**
     * A client's write, sent by a node that does not coordinate it (PROTOCOL rule 8). Answered by {@link Reply.Outcome}
     * or {@link Reply.NotMe}.
     *
     * @param startByMillis how long after sending the receiver may still take the key; afterwards the sender asks
     *     another node
     * @param askFirst whether to ask the other owners even if there is a context, since this is a second attempt
     * @param last whether no other node is left: the receiver then coordinates with little disk space or a wrong clock
     *     too
     * @param asFallback whether no owner is in reach: the receiver then coordinates as a fallback, and keeps the state
     *     as a hint
     * @param waitedMillis how long the message has waited in queues
     */
    record Forward(
            RequestId id,
            long epoch,
            int timeoutMillis,
            int startByMillis,
            boolean askFirst,
            boolean last,
            boolean asFallback,
            ClientWrite write,
            int waitedMillis)
            implements Request {
        /** A write that has not waited yet. */
        public Forward(
                RequestId id,
                long epoch,
                int timeoutMillis,
                int startByMillis,
                boolean askFirst,
                boolean last,
                boolean asFallback,
                ClientWrite write) {
            this(id, epoch, timeoutMillis, startByMillis, askFirst, last, asFallback, write, 0);
        }

        @Override
        public Key key() {
            return write.key();
        }
    }

    /**
     * "Does the client of this forwarded write still wait?" (PROTOCOL rule 8). Answered by {@link Reply.Same} if it
     * does, and otherwise by {@link Reply.Refused}.
     */
    record Confirm(RequestId id, long epoch, Key key, int timeoutMillis, RequestId forward) implements Request {}
}
