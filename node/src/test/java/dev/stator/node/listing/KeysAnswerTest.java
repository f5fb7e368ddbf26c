package dev.stator.node.listing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Fence;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Storage;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeysAnswerTest {
    private static Storage.Entry entry(String key, int bytes) {
        byte[] value = new byte[bytes];
        Sibling sibling = Spelled.value(new WriteIdentity(1), 1, "", WriteIdentity.hash(value), value);
        KeyState state = KeyState.EMPTY
                .put(CausalContext.EMPTY, sibling, new Actor(1, 1))
                .state();
        return new Storage.Entry(Key.of(key), new Storage.Lookup.Found(new StoredRecord(state, null)));
    }

    private static Storage.Entry unreadable(String key) {
        return new Storage.Entry(Key.of(key), new Storage.Lookup.Failed("a bad sector"));
    }

    private static KeysAnswer answer(String prefix, int recordsMax, boolean withValues) {
        Optional<Key> wanted = prefix.isEmpty() ? Optional.empty() : Optional.of(Key.of(prefix));
        return new KeysAnswer(new KeysRequest(
                new RequestId(1), new Fence(1, 1), 0, 1, Optional.empty(), wanted, recordsMax, withValues));
    }

    private static List<String> keys(Reply.Keys reply) {
        return reply.records().stream().map(record -> record.key().toString()).toList();
    }

    private static Storage.Scan.Page page(boolean isLast, Storage.Entry... entries) {
        return new Storage.Scan.Page(List.of(entries), isLast);
    }

    @Test
    void keysWithTheirPrefixAreAnsweredWithoutValues() {
        KeysAnswer answer = answer("a", 10, false);

        assertThat(answer.isCompleteWith(page(false, entry("a1", 5), entry("b1", 5))))
                .isFalse();
        assertThat(answer.reached()).isEqualTo(Key.of("b1"));
        assertThat(answer.isCompleteWith(page(true, entry("a2", 5)))).isTrue();

        assertThat(keys(answer.reply())).containsExactly("a1", "a2");
        assertThat(answer.reply().upTo()).isEmpty();
        assertThat(answer.reply().valueBytes()).isZero();
        assertThat(answer.reply().records().get(0).state().valueSize()).isEqualTo(5);
    }

    @Test
    void answerEndsBehindTheLastRecordThatItHasRoomFor() {
        KeysAnswer answer = answer("", 2, false);

        assertThat(answer.isCompleteWith(page(true, entry("1", 5), entry("2", 5), entry("3", 5))))
                .isTrue();

        assertThat(keys(answer.reply())).containsExactly("1", "2");
        assertThat(answer.reply().upTo()).contains(Key.of("2"));
    }

    @Test
    void largeValuesEndAnAnswerExceptForTheFirstOne() {
        KeysAnswer answer = answer("", 10, true);

        assertThat(answer.isCompleteWith(page(true, entry("1", 2 * KeysAnswer.BYTES_MAX), entry("2", 1))))
                .isTrue();

        assertThat(keys(answer.reply())).containsExactly("1");
        assertThat(answer.reply().upTo()).contains(Key.of("1"));
    }

    @Test
    void unreadableRecordEndsTheAnswerBeforeItUnlessItsKeyIsNotWanted() {
        KeysAnswer answer = answer("a", 10, false);

        assertThat(answer.isCompleteWith(page(true, unreadable("b"), entry("a1", 5), unreadable("a2"))))
                .isTrue();
        assertThat(keys(answer.reply())).containsExactly("a1");
        assertThat(answer.reply().upTo()).contains(Key.of("a1"));

        KeysAnswer nothing = answer("a", 10, false);
        assertThat(nothing.isCompleteWith(page(true, unreadable("a")))).isTrue();
        assertThat(nothing.isAny()).isFalse();
    }

    @Test
    void answerWithoutAnyKeyNamesTheLastScannedKey() {
        KeysAnswer answer = answer("rare", 10, false);
        Stream<Storage.Entry> others =
                IntStream.range(0, KeysAnswer.SCANNED_MAX).mapToObj(i -> entry("other" + i, 0));

        assertThat(answer.isCompleteWith(page(false, others.toArray(Storage.Entry[]::new))))
                .isTrue();

        assertThat(answer.reply().records()).isEmpty();
        assertThat(answer.reply().upTo()).contains(Key.of("other" + (KeysAnswer.SCANNED_MAX - 1)));
    }
}
