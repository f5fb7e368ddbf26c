package dev.stator.node.port;

import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.ring.DiskId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one shard that wait for a reply. The caller forgets a request when it has an answer or its deadline
 * has passed; a reply to a forgotten request is dropped. One loop.
 */
public final class Calls {
    /** What a replica is asked for. Its speed is judged for each kind apart. */
    public enum Ask {
        READ,
        WRITE
    }

    public enum Ending {
        ANSWERED,

        /** The replica could not read the record. */
        FAILED,

        /** The caller no longer waits for the answer. */
        FORGOTTEN
    }

    /** Learns how each request to a replica ended, and after how long. Called on the loop. */
    public interface Observer {
        void ended(DiskId peer, Ask ask, long nanos, Ending ending);
    }

    /**
     * @param ask null if the time says nothing of the receiver: a forwarded write waits for others, a hint for its turn
     */
    private record Call(DiskId to, @Nullable Ask ask, long openedNanos, Consumer<Reply> then) {}

    private final int shard;
    private final Timers timers;
    private final LongSupplier nanos;
    private final Observer observer;
    private final Map<RequestId, Call> open = new HashMap<>();
    private long sequence;

    /**
     * @param chance where ids begin, so that a reply to an earlier generation of this node matches no open request
     * @param nanos the monotonic clock
     */
    public Calls(int shard, long chance, Timers timers, LongSupplier nanos, Observer observer) {
        this.shard = shard;
        this.sequence = chance >>> 16;
        this.timers = timers;
        this.nanos = nanos;
        this.observer = observer;
    }

    /** A request whose time says nothing of the receiver. */
    public RequestId open(DiskId to, Consumer<Reply> then) {
        return open(to, null, then);
    }

    /** A request with a timeout. {@code then} gets the reply, or nothing after {@code timeoutMillis}. */
    public RequestId open(DiskId to, long timeoutMillis, Consumer<Optional<Reply>> then) {
        RequestId id = unanswered();
        Timers.Timer timer = timers.after(timeoutMillis, () -> {
            if (open.remove(id) != null) {
                then.accept(Optional.empty());
            }
        });
        open.put(id, new Call(to, null, 0, reply -> {
            timer.cancel();
            then.accept(Optional.of(reply));
        }));
        return id;
    }

    public RequestId open(DiskId to, @Nullable Ask ask, Consumer<Reply> then) {
        RequestId id = unanswered();
        open.put(id, new Call(to, ask, ask == null ? 0 : nanos.getAsLong(), then));
        return id;
    }

    /** The id of a request that needs no reply. */
    public RequestId unanswered() {
        return RequestId.of(shard, ++sequence);
    }

    public void forget(RequestId id) {
        Call call = open.remove(id);
        if (call != null) {
            ended(call, Ending.FORGOTTEN);
        }
    }

    private void ended(Call call, Ending ending) {
        if (call.ask() != null) {
            observer.ended(call.to(), call.ask(), nanos.getAsLong() - call.openedNanos(), ending);
        }
    }

    /** Takes a reply. One from a node that was not asked is dropped. */
    public void reply(DiskId from, Reply reply) {
        Call call = open.get(reply.id());
        if (call != null && call.to().equals(from)) {
            open.remove(reply.id());
            boolean hasFailed = reply instanceof Reply.Refused refused && refused.reason() == Reply.Reason.READ_ERROR;
            ended(call, hasFailed ? Ending.FAILED : Ending.ANSWERED);
            call.then().accept(reply);
        }
    }
}
