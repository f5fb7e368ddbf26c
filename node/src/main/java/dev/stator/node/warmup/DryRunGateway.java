package dev.stator.node.warmup;

import dev.stator.node.kernel.Gateway;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Requester;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.ring.Key;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Passes the requests of the warm-up to the kernel so that they change nothing. Their keys do not exist, so no read
 * repairs one, and each write gets a condition that never holds.
 *
 * <p>The outcomes are replaced by successes, since the compiler optimizes only the branches that have run. So all
 * other keys are refused: a client that finds the port must not take such an answer for true. Any thread.
 */
final class DryRunGateway implements Gateway {
    /** An ETag has only hexadecimal digits. */
    private static final Condition NEVER = new Condition(Condition.Test.MATCH, List.of("warm-up"));

    private static final ReadOutcome.Unavailable NOT_READY = new ReadOutcome.Unavailable(WriteOutcome.Why.NOT_READY);
    private static final Actor ACTOR = new Actor(1, 1);

    /** The other requests are answered at once, since each that passes is work for the peers too. */
    static final int PASSES_EVERY = 4;

    private final Gateway kernel;
    private final Key prefix;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile KeyState lastWritten = KeyState.EMPTY;

    /** @param prefix of the warm-up's keys; no client may be able to guess it */
    DryRunGateway(Gateway kernel, Key prefix) {
        this.kernel = kernel;
        this.prefix = prefix;
    }

    @Override
    public void get(Key key, int timeoutMillis, Consumer<ReadOutcome> then) {
        if (!key.startsWith(prefix)) {
            then.accept(NOT_READY);
        } else if (!passesNext()) {
            then.accept(new ReadOutcome.Answer(lastWritten));
        } else {
            kernel.get(key, timeoutMillis, _ -> then.accept(new ReadOutcome.Answer(lastWritten)));
        }
    }

    @Override
    public void keys(KeysQuery query, int timeoutMillis, Consumer<KeysOutcome> then) {
        then.accept(NOT_READY);
    }

    @Override
    public void write(ClientWrite write, int timeoutMillis, Requester client, Consumer<WriteOutcome> then) {
        if (!write.key().startsWith(prefix)) {
            then.accept(new WriteOutcome.Rejected(WriteOutcome.Why.NOT_READY, 0, 0));
            return;
        }
        if (!passesNext()) {
            then.accept(written(write));
            return;
        }
        kernel.write(write.on(NEVER), timeoutMillis, client, failed -> then.accept(written(write)));
    }

    private boolean passesNext() {
        return requests.incrementAndGet() % PASSES_EVERY == 0;
    }

    private WriteOutcome written(ClientWrite write) {
        KeyState.Put put = KeyState.EMPTY.put(CausalContext.EMPTY, write.sibling(System.currentTimeMillis()), ACTOR);
        lastWritten = put.state();
        return new WriteOutcome.Written(put.ack(), write.identity(), 1, 1, 0, 1);
    }
}
