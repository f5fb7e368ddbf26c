package dev.stator.node.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.Span;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Mark;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordCacheTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 4_000, 50_000, 1 << 20, 20 << 20})
    void givesTheLastRecordOfAKeyOrNothing(long bytesMax) {
        Random random = new Random(bytesMax);
        RecordCache cache = new RecordCache(bytesMax);
        Map<Key, StoredRecord> last = new HashMap<>();

        for (int step = 0; step < 20_000; step++) {
            int number = random.nextInt(500);
            Key key = Key.of("k".repeat(number % 50 == 0 ? 1_000 : 1) + number);
            int dice = random.nextInt(1_000);
            if (dice == 0) {
                Span span = Span.of(random.nextInt(4), 4);
                cache.forget(span);
                last.keySet().removeIf(span::contains);
            } else if (dice < 50) {
                cache.forget(key);
                last.remove(key);
            } else if (dice < 500) {
                last.put(key, record(step, random.nextInt(20) == 0 ? 30 : 1, random.nextInt(2_000)));
                cache.put(key, last.get(key));
            }
            assertThat(cache.any(key)).isIn(null, last.get(key));
            StoredRecord whole = cache.whole(key);
            assertThat(whole == null || whole.state().isWhole()).isTrue();
        }
    }

    @Test
    void keepsTheLastObjectsWholeInLittleMemory() {
        RecordCache cache = new RecordCache(1 << 20);
        KeyState state = KeyState.EMPTY;
        for (int i = 0; i < 20; i++) {
            String type = "stator/field;name=\"" + i + "\"";
            Sibling field = Spelled.value(new WriteIdentity(i), 1, type, 0, new byte[16]);
            state = state.put(CausalContext.EMPTY, field, new Actor(1, 1)).state();
        }
        StoredRecord object = new StoredRecord(state, new Actor(1, 1));

        IntStream.range(0, 1_000).forEach(i -> cache.put(Key.of("k" + i), object));

        assertThat(IntStream.range(800, 1_000)).allMatch(i -> object.equals(cache.whole(Key.of("k" + i))));
        assertThat(cache.any(Key.of("k0"))).isNull();
    }

    @Test
    void keepsTheMetadataOfTenTimesAsManyKeysAsRecords() {
        RecordCache cache = new RecordCache(1 << 20);
        int keys = 4_000;

        IntStream.range(0, keys).forEach(i -> cache.put(Key.of("k" + i), record(i, 1, 1_024)));

        assertThat(IntStream.range(0, keys).filter(i -> cache.whole(Key.of("k" + i)) != null))
                .hasSizeBetween(200, keys / 10);
        assertThat(IntStream.range(0, keys).filter(i -> record(i, 1, 1_024).equals(cache.any(Key.of("k" + i)))))
                .hasSizeGreaterThan(keys * 98 / 100);
    }

    private static StoredRecord record(int write, int siblings, int size) {
        Actor actor = new Actor(7, write + 1);
        KeyState state = KeyState.EMPTY;
        for (int i = 0; i < siblings; i++) {
            Sibling sibling = Spelled.value(new WriteIdentity(i), 1_000, "text/plain", write, new byte[size]);
            state = state.put(CausalContext.EMPTY, sibling, actor).state();
        }
        return new StoredRecord(state, actor, Mark.OldTombstones.NOT_AGREED);
    }
}
