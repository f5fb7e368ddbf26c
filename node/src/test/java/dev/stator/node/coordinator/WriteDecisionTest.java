package dev.stator.node.coordinator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.FieldChange;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.StoredType;
import dev.stator.node.version.VersionType;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits on versions and their bytes for concurrent writes (PROTOCOL rule 13; FAILURES 31 and 93). */
class WriteDecisionTest {
    private static final Key KEY = Key.of("cart");
    private static final Actor ACTOR = new Actor(7, 1);
    private static final int MIB = 1 << 20;

    /** The limits of a store with values of up to 16 MiB: a key may hold four of them. */
    private static final SiblingLimits LIMITS = new SiblingLimits(100, 64L * MIB, 2_500, 8 * MIB, true);

    private int writes;

    @Test
    void hundredVersionsOf16MibAreRefusedByTheirBytesAfterFour() {
        KeyState state = KeyState.EMPTY;
        int taken = 0;
        while (decided(put(taken, CausalContext.EMPTY), state) instanceof WriteDecision.NewVersion) {
            state = after(state, CausalContext.EMPTY, taken++, 16 * MIB);
        }

        assertThat(taken).isEqualTo(4);
        assertThat(decided(put(99, CausalContext.EMPTY), state))
                .isEqualTo(new WriteDecision.TooManySiblings(4, 64L * MIB));
    }

    @Test
    void fullKeyTakesReplacingPutsAndDeletes() {
        KeyState one = after(KeyState.EMPTY, CausalContext.EMPTY, 0, 16 * MIB);
        KeyState full = one;
        for (int i = 1; i < 4; i++) {
            full = after(full, CausalContext.EMPTY, i, 16 * MIB);
        }
        ContextToken tokens = new ContextToken("cluster");
        CausalContext read = tokens.decode(KEY, tokens.of(KEY, full));

        assertThat(decided(put(5, read), full)).isInstanceOf(WriteDecision.NewVersion.class);
        assertThat(after(full, read, 5, 16 * MIB).values()).hasSize(1);
        assertThat(decided(put(6, CausalContext.of(one)), full)).isInstanceOf(WriteDecision.NewVersion.class);
        assertThat(decided(ClientWrite.delete(KEY, "gone", Optional.of(CausalContext.EMPTY), Condition.NONE), full))
                .isInstanceOf(WriteDecision.NewVersion.class);
    }

    @Test
    void manySmallVersionsAreRefusedByTheirNumber() {
        KeyState state = KeyState.EMPTY;
        for (int i = 0; i < 100; i++) {
            assertThat(decided(put(i, CausalContext.EMPTY), state)).isInstanceOf(WriteDecision.NewVersion.class);
            state = after(state, CausalContext.EMPTY, i, 1);
        }

        assertThat(decided(put(100, CausalContext.EMPTY), state))
                .isEqualTo(new WriteDecision.TooManySiblings(100, 100));
    }

    @Test
    void keyThatAnImportWritesTakesTheSiblingsOfMergedReplicas() {
        String type = "t;stator-import=incomplete";
        Sibling marked = new Sibling(
                Sibling.Kind.VALUE,
                Spelled.identity("first", Sibling.Kind.VALUE, 0, type),
                1,
                StoredType.parse(type),
                0,
                0,
                null);
        KeyState small = KeyState.EMPTY.put(CausalContext.EMPTY, marked, ACTOR).state();
        KeyState large = small;

        for (int i = 0; i < 300; i++) {
            small = after(small, CausalContext.EMPTY, i, 1);
        }
        int taken = 0;
        while (decided(put(taken, CausalContext.EMPTY), large) instanceof WriteDecision.NewVersion) {
            large = after(large, CausalContext.EMPTY, taken++, 16 * MIB);
        }

        assertThat(decided(put(300, CausalContext.EMPTY), small)).isInstanceOf(WriteDecision.NewVersion.class);
        assertThat(taken).isEqualTo(5);
    }

    @Test
    void putThatReplacesASmallSiblingDoesNotGrowAFullKey() {
        KeyState small = after(KeyState.EMPTY, CausalContext.EMPTY, 0, 10);
        KeyState full = after(small, CausalContext.EMPTY, 1, 64 * MIB);

        assertThat(decided(write("t", "x".repeat(10), CausalContext.of(small)), full))
                .isInstanceOf(WriteDecision.NewVersion.class);
        assertThat(decided(write("t", "x".repeat(11), CausalContext.of(small)), full))
                .isInstanceOf(WriteDecision.TooManySiblings.class);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 100", "1000, 1, 3", "1, 1048576, 8"})
    void concurrentWholeObjectsAreRefusedByNumberFieldsOrBytes(int fields, int valueBytes, int expected) {
        KeyState state = KeyState.EMPTY;
        int taken = 0;
        while (taken <= expected
                && decided(wholeObject("f", fields, valueBytes, CausalContext.EMPTY), state)
                        instanceof WriteDecision.NewFields next) {
            state = next.change().applied(ACTOR).state();
            taken++;
        }

        assertThat(taken).isEqualTo(expected);
        assertThat(decided(put(0, CausalContext.EMPTY), state)).isInstanceOf(WriteDecision.TooManySiblings.class);
        assertThat(applied(wholeObject("f", 1, 1, CausalContext.of(state)), state)
                        .state()
                        .valueSize())
                .isLessThan(100);
    }

    @Test
    void contextOfAPatchDoesNotLetWholeObjectsPassTheLimit() {
        KeyState state = KeyState.EMPTY;
        WriteDecision decision = null;
        for (int i = 0; i < 10 && !(decision instanceof WriteDecision.TooManySiblings); i++) {
            Sibling patch =
                    write(Spelled.MERGE_PATCH, "{\"x\":1}", CausalContext.EMPTY).sibling(0);
            KeyState.Put patched = FieldChange.merging(
                            patch, new FieldChange.Knowledge(state, state.known(), List.of(), 0, 0))
                    .applied(ACTOR);
            decision = decided(wholeObject("f" + i + "-", 1_000, 1, patched.ack()), patched.state());
            state = decision instanceof WriteDecision.NewFields next
                    ? next.change().applied(ACTOR).state()
                    : state;
        }

        assertThat(decision).isInstanceOf(WriteDecision.TooManySiblings.class);
        assertThat(FieldChange.Size.of(state).fields()).isEqualTo(3_000);
    }

    @Test
    void fullKeyGivesUpExpiredWritesButNoLastingFieldOfThem() {
        String partly = "{\"value\":{\"gone\":1,\"stays\":1},\"fieldExpires\":{\"gone\":5}}";
        KeyState state = applied(write(Spelled.WHOLE_OBJECT, partly, CausalContext.EMPTY), KeyState.EMPTY)
                .state();
        for (int i = 1; i < 100; i++) {
            String type = Spelled.withTtl(Spelled.WHOLE_OBJECT, 5);
            state = applied(write(type, "{\"value\":{\"f\":1}}", CausalContext.EMPTY), state)
                    .state();
        }

        ClientWrite late = wholeObject("g", 1, 1, CausalContext.EMPTY);
        WriteDecision decision = WriteDecision.of(late, state, true, new ReadBeforeWriteDecision(0), 2, 10, LIMITS);
        KeyState next =
                ((WriteDecision.NewFields) decision).change().applied(ACTOR).state();

        assertThat(next.at(10).values().get(0).sibling().bytes())
                .asString(UTF_8)
                .isEqualTo("{\"g0\":1,\"stays\":1}");
    }

    @Test
    void expiredFieldsThatWaitForARenewalAreNoSiblings() {
        KeyState state = KeyState.EMPTY;
        for (int i = 0; i < 100; i++) {
            String partly = "{\"value\":{\"gone\":1,\"stays" + i + "\":1},\"fieldExpires\":{\"gone\":5}}";
            state = applied(write(Spelled.WHOLE_OBJECT, partly, CausalContext.EMPTY), state)
                    .state();
        }
        Sibling patch = write(Spelled.MERGE_PATCH, "{}", CausalContext.EMPTY).sibling(10);
        state = FieldChange.merging(patch, new FieldChange.Knowledge(state, state.known(), List.of(), 10, 0))
                .applied(ACTOR)
                .state();

        WriteDecision decision = WriteDecision.of(
                put(0, CausalContext.EMPTY), state, true, new ReadBeforeWriteDecision(0), 2, 10, LIMITS);

        assertThat(decision).isInstanceOf(WriteDecision.NewVersion.class);
    }

    @Test
    void writerThatPassesOnItsContextLeavesAThousandFieldTombstonesAtMost() {
        ContextToken tokens = new ContextToken("cluster");
        KeyState state = applied(wholeObject("other", 1, 1, CausalContext.EMPTY), KeyState.EMPTY)
                .state();
        CausalContext context = CausalContext.EMPTY;

        for (int i = 0; i < 20; i++) {
            KeyState.Put put = applied(wholeObject("f", 1_000, 1, context), state);
            state = put.state();
            context = tokens.decode(KEY, tokens.encode(KEY, put.ack()));
        }

        assertThat(state.live()).hasSizeLessThan(2_010);
    }

    @Test
    void deletesThatShareAContextDoNotPileUpTombstones() {
        KeyState state = after(KeyState.EMPTY, CausalContext.EMPTY, 0, 1);

        for (int i = 0; i < SiblingLimits.TOMBSTONES_MAX + 10; i++) {
            ClientWrite delete =
                    ClientWrite.delete(KEY, "d" + i, Optional.of(CausalContext.OF_NO_VERSION), Condition.NONE);
            WriteDecision.NewVersion version = (WriteDecision.NewVersion) decided(delete, state);
            state = state.put(version.context(), delete.sibling(i), ACTOR).state();
        }

        assertThat(state.live()).hasSize(11);
        assertThat(state.values()).hasSize(1);
    }

    private static KeyState.Put applied(ClientWrite write, KeyState own) {
        return ((WriteDecision.NewFields) decided(write, own)).change().applied(ACTOR);
    }

    private ClientWrite wholeObject(String name, int fields, int valueBytes, CausalContext context) {
        String body = IntStream.range(0, fields)
                .mapToObj(i -> '"' + name + i + "\":" + "1".repeat(valueBytes))
                .collect(Collectors.joining(",", "{\"value\":{", "}}"));
        return write(Spelled.WHOLE_OBJECT, body, context);
    }

    private ClientWrite write(String type, String body, CausalContext context) {
        return Spelled.write(KEY, type, body.getBytes(UTF_8), "id" + writes++, Optional.of(context), Condition.NONE);
    }

    private static WriteDecision decided(ClientWrite write, KeyState own) {
        return WriteDecision.of(write, own, true, new ReadBeforeWriteDecision(0), 2, 0, LIMITS);
    }

    private static ClientWrite put(int number, CausalContext context) {
        return Spelled.write(KEY, "t", new byte[0], "put " + number, Optional.of(context), Condition.NONE);
    }

    /** The value has only a size, and no bytes. */
    private static KeyState after(KeyState before, CausalContext context, int number, int bytes) {
        WriteIdentity write = Spelled.identity("put " + number, Sibling.Kind.VALUE, number, "t");
        Sibling sibling =
                new Sibling(Sibling.Kind.VALUE, write, 1_000 + number, VersionType.ofValue("t"), number, bytes, null);
        return before.put(context, sibling, ACTOR).state();
    }
}
