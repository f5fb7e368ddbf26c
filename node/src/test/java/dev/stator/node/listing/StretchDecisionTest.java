package dev.stator.node.listing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Storage;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StretchDecisionTest {
    /** Ten keys, in the order of the ring. */
    private static final List<Key> KEYS = IntStream.range(0, 10)
            .mapToObj(i -> Key.of("key" + i))
            .sorted(Storage.SCAN_ORDER)
            .toList();

    private static final KeyState VALUE = KeyState.EMPTY
            .put(CausalContext.EMPTY, Spelled.value(new WriteIdentity(1), 1, "", 1, new byte[1]), new Actor(1, 1))
            .state();
    private static final KeyState DELETED = VALUE.put(
                    CausalContext.of(VALUE), Sibling.tombstone(new WriteIdentity(2), 2), new Actor(1, 1))
            .state();

    /**
     * Answers are the numbers of keys, with a minus for a deleted one, and {@code |} where they end; without it, they
     * reach the end of the stretch.
     */
    @ParameterizedTest
    @CsvSource({
        "1 2 3,     1 2 3,    1 2 3",
        "1 2 3,     1 3,      1 2 3",
        "'',        2,        2",
        "'',        '',       ''",
        "1 2 3,     1 -2 3,   1 3",
        "-1,        '',       ''",
        "1 2 3 |,   1 2 3 4,  1 2 3 |3",
        "1 2 3 |,   1 2 |,    1 2 |2",
        "1 3 |,     2 4 |,    1 2 3 |3",
        "1 -3 |,    3 4 |,    1 |3",
    })
    void answersAreMergedUpToTheEndOfTheShorterOne(String one, String other, String expected) {
        StretchDecision decision = new StretchDecision(2, 1);
        decision.add(new DiskId(0, 1), answer(one));
        assertThat(decision.isEnough()).isFalse();
        decision.add(new DiskId(0, 2), answer(other));
        assertThat(decision.isEnough()).isTrue();

        Stretch.Known merged = decision.merged(1_000);

        List<String> words = new ArrayList<>();
        merged.keys().forEach(key -> words.add(Integer.toString(KEYS.indexOf(key.key()))));
        merged.upTo().ifPresent(key -> words.add("|" + KEYS.indexOf(key)));
        assertThat(String.join(" ", words)).isEqualTo(expected);
    }

    private static Reply.Keys answer(String text) {
        List<Reply.KeyRecord> records = Stream.of(text.replace("|", "").split(" "))
                .filter(word -> !word.isEmpty())
                .map(Integer::parseInt)
                .map(number -> new Reply.KeyRecord(KEYS.get(Math.abs(number)), number < 0 ? DELETED : VALUE))
                .toList();
        return new Reply.Keys(
                new RequestId(1),
                records,
                text.endsWith("|") ? Optional.of(records.getLast().key()) : Optional.empty());
    }
}
