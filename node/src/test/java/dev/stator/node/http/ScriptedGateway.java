package dev.stator.node.http;

import dev.stator.node.kernel.Gateway;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Requester;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A node behind the server that ends every request as the test wants, and records all requests. Any thread. */
final class ScriptedGateway implements Gateway {
    /** The time of all versions: a Wednesday. */
    static final long TIME = 1_800_000_000_000L;

    /** A get as the server passed it on. */
    record Asked(Key key, int timeoutMillis) {}

    /** A write as the server passed it on. */
    record Written(ClientWrite write, int timeoutMillis, Requester client, OptionalLong unseenMillis) {}

    private final List<Asked> gets = new CopyOnWriteArrayList<>();
    private final List<KeysQuery> queries = new CopyOnWriteArrayList<>();
    private final List<Written> writes = new CopyOnWriteArrayList<>();
    private final BlockingDeque<Runnable> held = new LinkedBlockingDeque<>();
    private volatile ReadOutcome read = new ReadOutcome.Answer(KeyState.EMPTY);
    private volatile KeysOutcome listed = new KeysOutcome.Page(List.of(), Optional.empty());
    private volatile WriteOutcome wrote = written();
    private volatile boolean isHolding;

    /** Returns a state with one version. */
    static KeyState holding(String value, String contentType) {
        return KeyState.EMPTY
                .put(CausalContext.EMPTY, sibling(value, contentType), new Actor(1, 1))
                .state();
    }

    /** Returns a state with concurrent versions of type text/plain. */
    static KeyState siblings(String... values) {
        KeyState state = KeyState.EMPTY;
        for (int i = 0; i < values.length; i++) {
            state = state.put(CausalContext.EMPTY, sibling(values[i], "text/plain"), new Actor(i + 1, 1))
                    .state();
        }
        return state;
    }

    static KeyState deleted() {
        KeyState before = holding("milk", "text/plain");
        byte[] nothing = {};
        WriteIdentity write = Spelled.identity("gone", Sibling.Kind.TOMBSTONE, WriteIdentity.hash(nothing), "");
        return before.put(CausalContext.of(before), Sibling.tombstone(write, TIME), new Actor(1, 1))
                .state();
    }

    static Sibling sibling(String value, String contentType) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        long hash = WriteIdentity.hash(bytes);
        WriteIdentity write = Spelled.identity(value, Sibling.Kind.VALUE, hash, contentType);
        return Spelled.value(write, TIME, contentType, hash, bytes);
    }

    static WriteOutcome.Written written() {
        return new WriteOutcome.Written(
                CausalContext.of(holding("milk", "text/plain")), new WriteIdentity(0xabc), 1, 2, 0, 2);
    }

    ScriptedGateway reads(ReadOutcome outcome) {
        read = outcome;
        return this;
    }

    ScriptedGateway reads(KeyState state) {
        return reads(new ReadOutcome.Answer(state));
    }

    ScriptedGateway lists(KeysOutcome outcome) {
        listed = outcome;
        return this;
    }

    ScriptedGateway writes(WriteOutcome outcome) {
        wrote = outcome;
        return this;
    }

    /** Holds all later answers until {@link #release}. */
    void hold() {
        isHolding = true;
    }

    /** Waits until a request is held. */
    void awaitHeld() throws InterruptedException {
        held.putFirst(oldest());
    }

    /** Answers the oldest held request, and waits for one if there is none. */
    void release() throws InterruptedException {
        oldest().run();
    }

    private Runnable oldest() throws InterruptedException {
        Runnable oldest = held.poll(60, TimeUnit.SECONDS);
        if (oldest == null) {
            throw new AssertionError("no request arrived within 60 s");
        }
        return oldest;
    }

    List<Asked> gets() {
        return gets;
    }

    List<KeysQuery> queries() {
        return queries;
    }

    List<Written> writes() {
        return writes;
    }

    @Override
    public void get(Key key, int timeoutMillis, Consumer<ReadOutcome> then) {
        gets.add(new Asked(key, timeoutMillis));
        answer(() -> then.accept(read));
    }

    @Override
    public void keys(KeysQuery query, int timeoutMillis, Consumer<KeysOutcome> then) {
        queries.add(query);
        answer(() -> then.accept(listed));
    }

    @Override
    public void write(ClientWrite write, int timeoutMillis, Requester client, Consumer<WriteOutcome> then) {
        writes.add(new Written(write, timeoutMillis, client, client.unseenMillis()));
        answer(() -> then.accept(wrote));
    }

    private void answer(Runnable answer) {
        if (isHolding) {
            held.add(answer);
        } else {
            answer.run();
        }
    }
}
