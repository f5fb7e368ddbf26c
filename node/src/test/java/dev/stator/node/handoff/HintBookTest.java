package dev.stator.node.handoff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.Story;
import dev.stator.node.port.Change;
import dev.stator.node.port.Table;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HintBookTest {
    private static final int PARTITIONS = 8;
    private static final int SHARDS = 4;
    private static final int HINTS = 20_000;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void startCountsTheOwnHintsAndSkipsMostOfTheOthers(int shard) {
        Story story = Story.of(1, 1, 1, "a");
        story.run();
        Story.Node node = story.node("a");
        StoredRecord hint = StoredRecord.ABSENT.withMark(new Mark.Hint(1, 0));
        Map<Integer, Integer> own = new TreeMap<>();
        for (int i = 0; i < HINTS; i++) {
            Key key = Key.of("k" + i);
            node.disk.apply(List.of(new Change.Put(Table.HINTS, key, hint)));
            if (key.partition(PARTITIONS) % SHARDS == shard) {
                own.merge(key.partition(PARTITIONS), 1, Integer::sum);
            }
        }
        HintBook book = new HintBook(node.ports(), shard, SHARDS, PARTITIONS, Long.MAX_VALUE);

        book.start();
        story.run();
        book.publish();

        assertThat(book.isLoaded()).isTrue();
        assertThat(book.shown()).containsOnlyKeys(own.keySet());
        book.shown().forEach((partition, amount) -> assertThat(amount.hints()).isEqualTo(own.get(partition)));
        assertThat(node.scannedEntries).isLessThan(HINTS / 3);
    }
}
