package dev.stator.node.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.Gateway;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.Operation;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Requester;
import dev.stator.node.version.KeyState;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class DryRunGatewayTest {
    private static final int REQUESTS = 2 * DryRunGateway.PASSES_EVERY;

    private final EmptyStore store = new EmptyStore();
    private final DryRunGateway gateway = new DryRunGateway(store, Key.of("secret-"));
    private final List<Object> outcomes = new ArrayList<>();

    @Test
    void writesReachTheKernelOnlyWithAConditionThatNeedsAValue() {
        for (int i = 0; i < REQUESTS; i++) {
            gateway.write(put("secret-" + i), 1_000, outcomes::add);
        }

        assertThat(store.writes)
                .extracting(ClientWrite::condition)
                .hasSize(2)
                .containsOnly(new Condition(Condition.Test.MATCH, List.of("warm-up")));
        assertThat(outcomes).hasSize(REQUESTS).hasOnlyElementsOfType(WriteOutcome.Written.class);
    }

    @Test
    void requestsForOtherKeysAreRefused() {
        for (int i = 0; i < REQUESTS; i++) {
            gateway.get(Key.of("cart"), 1_000, outcomes::add);
            gateway.write(put("cart"), 1_000, outcomes::add);
        }

        assertThat(store.writes).isEmpty();
        assertThat(outcomes)
                .containsOnly(
                        new ReadOutcome.Unavailable(WriteOutcome.Why.NOT_READY),
                        new WriteOutcome.Rejected(WriteOutcome.Why.NOT_READY, 0, 0));
    }

    private static ClientWrite put(String key) {
        return ClientWrite.of(
                Key.of(key), new Operation.Put("text/plain"), 0, new byte[1], "id", Optional.empty(), Condition.NONE);
    }

    private static final class EmptyStore implements Gateway {
        final List<ClientWrite> writes = new ArrayList<>();

        @Override
        public void get(Key key, int timeoutMillis, Consumer<ReadOutcome> then) {
            then.accept(new ReadOutcome.Answer(KeyState.EMPTY));
        }

        @Override
        public void keys(KeysQuery query, int timeoutMillis, Consumer<KeysOutcome> then) {
            throw new AssertionError("the warm-up lists no keys");
        }

        @Override
        public void write(ClientWrite write, int timeoutMillis, Requester client, Consumer<WriteOutcome> then) {
            writes.add(write);
            then.accept(new WriteOutcome.ConditionFailed());
        }
    }
}
