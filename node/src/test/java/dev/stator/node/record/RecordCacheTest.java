package dev.stator.node.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cache that is full. */
class RecordCacheTest {
    private static final int KEYS = 2_000;
    private static final Actor ACTOR = new Actor(7, 1);

    private final RecordCache cache = new RecordCache(500_000);

    @BeforeEach
    void fill() {
        IntStream.range(0, KEYS).forEach(i -> cache.put(Key.of("old" + i), record(1_000)));
    }

    @Test
    void fewKeysThatAreUsedOnceGetIn() {
        IntStream.range(0, 310).forEach(i -> cache.put(Key.of("new" + i), record(1_000)));

        assertThat(IntStream.range(0, 310).filter(i -> cache.any(Key.of("new" + i)) != null))
                .hasSize(10);
    }

    @Test
    void hotKeyGetsIn() {
        IntStream.range(0, 31).forEach(i -> cache.put(Key.of("hot"), record(1_000)));

        assertThat(cache.whole(Key.of("hot"))).isEqualTo(record(1_000));
    }

    @Test
    void largeRecordGetsInAtOnce() {
        cache.put(Key.of("large"), record(20_000));

        assertThat(cache.largeOne(Key.of("large"))).isNotNull();
    }

    @Test
    void recordThatIsNotAdmittedLeavesNoOlderOneBehind() {
        IntStream.range(0, KEYS).forEach(i -> cache.put(Key.of("old" + i), record(1_001)));

        assertThat(IntStream.range(0, KEYS)
                        .mapToObj(i -> cache.any(Key.of("old" + i)))
                        .filter(record -> record != null)
                        .map(record -> record.state().valueSize()))
                .containsOnly(1_001L);
    }

    private static StoredRecord record(int valueBytes) {
        byte[] bytes = new byte[valueBytes];
        long hash = WriteIdentity.hash(bytes);
        Sibling sibling = Sibling.value(
                WriteIdentity.of("write", Sibling.Kind.VALUE, hash, "text/plain"), 1_000, "text/plain", hash, bytes);
        return new StoredRecord(
                KeyState.EMPTY.put(CausalContext.EMPTY, sibling, ACTOR).state(), ACTOR);
    }
}
