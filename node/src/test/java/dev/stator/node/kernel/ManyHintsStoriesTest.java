package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.put;
import static dev.stator.node.kernel.Story.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.DiskState;
import dev.stator.node.port.Change;
import dev.stator.node.port.Table;
import dev.stator.node.port.Telemetry.Counter;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What hinted handoff costs during a long outage: it must follow the new hints, and not all that are stored. */
class ManyHintsStoriesTest {
    private static final List<String> OWNERS = List.of("A", "B", "C");
    private static final List<String> OTHERS = List.of("A", "B", "D");

    /** More than a shard remembers the deliveries of. */
    private static final int HINTS = 5_000;

    private final Story story = Story.of(3, 2, 2, "A", "B", "C", "D");
    private final Story.Node fallback = story.node("D");

    @Test
    void onlyNewHintsAreReadAndSentWhileAnOwnerIsAway() {
        OTHERS.forEach(name -> story.node(name).cannotReach("C"));
        List<Key> keys = storeHints(HINTS, "k");

        assertOnlyNewHintsCost();

        OTHERS.forEach(name -> story.node(name).reaches("C"));
        assertDelivered(keys);
    }

    @Test
    void onlyNewHintsAreReadAndSentWhileAnOwnerIsFull() {
        story.disk(DiskState.FULL, "C");
        List<Key> keys = storeHints(HINTS, "k");

        assertOnlyNewHintsCost();

        story.disk(DiskState.OK, "C");
        assertDelivered(keys);
    }

    @Test
    void hintsWhoseKeysDoNotFitIntoMemoryAreFoundByAScanAndSentOnce() {
        OTHERS.forEach(name -> story.node(name).cannotReach("C"));
        storeHints(HINTS, "old");

        storeHints(HINTS, "x".repeat(1_000));

        assertThat(story.counted(Counter.HINT_WEAK)).isEqualTo(1 + 2 * HINTS);
        assertThat(story.counted(Counter.HINT_SENT)).isEqualTo(2 * (1 + 2 * HINTS));
    }

    /** Gives the fallback copies of one hint under other keys, and time to send them to the two owners. */
    private List<Key> storeHints(int count, String prefix) {
        if (fallback.hint().isAbsent()) {
            story.node("A").written(put("v"));
            story.pass(20_000);
        }
        StoredRecord hint = fallback.disk.record(Table.HINTS, Story.KEY).withMark(new Mark.Hint(0, 0));
        List<Key> keys =
                IntStream.range(0, count).mapToObj(i -> Key.of(prefix + i)).toList();
        keys.forEach(key -> fallback.disk.apply(List.of(new Change.Put(Table.HINTS, key, hint))));
        fallback.restart();
        story.pass(20_000);
        return keys;
    }

    private void assertOnlyNewHintsCost() {
        int sent = story.counted(Counter.HINT_SENT);
        int weak = story.counted(Counter.HINT_WEAK);
        int entries = fallback.scannedEntries + fallback.recordReads;

        for (int epoch = 2; epoch < 7; epoch++) { // as the moves of other partitions raise it
            for (String name : List.of("A", "B", "C", "D")) {
                story.node(name).see(story.ring(epoch, 1, OWNERS));
            }
            story.node("A").written(put("v" + epoch));
            story.pass(20_000);
        }

        assertThat(story.counted(Counter.HINT_WEAK) - weak).isEqualTo(5);
        assertThat(story.counted(Counter.HINT_SENT) - sent).isEqualTo(2 * 5);
        assertThat(fallback.scannedEntries + fallback.recordReads - entries).isLessThan(100);
    }

    private void assertDelivered(List<Key> keys) {
        story.pass(20_000);

        assertThat(fallback.hintBytes()).isZero();
        assertThat(keys)
                .allSatisfy(key -> assertThat(valuesOf(
                                story.node("C").disk.record(Table.RECORDS, key).state()))
                        .containsExactly("v"));
    }
}
