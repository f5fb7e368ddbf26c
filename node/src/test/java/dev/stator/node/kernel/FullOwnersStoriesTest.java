package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.KEY;
import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.on;
import static dev.stator.node.kernel.Story.put;
import static dev.stator.node.kernel.Story.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Condition;
import dev.stator.node.message.DiskState;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.Message;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An owner that cannot store a key's writes is no witness that the key is absent (PROTOCOL rule 36, FAILURES 160). */
class FullOwnersStoriesTest {
    private static final List<String> ALL = List.of("A", "B", "C", "D", "E", "F");
    private static final KeysQuery KEYS = new KeysQuery(Optional.empty(), KeysQuery.Place.FIRST, 1_000, true);
    private static final Condition ABSENT = new Condition(Condition.Test.NONE_MATCH, List.of());
    private static final Condition PRESENT = new Condition(Condition.Test.MATCH, List.of());

    /** A, B and C own the key. D, E and F are the fallbacks, in this order. */
    private final Story story = Story.of(3, 2, 2, ALL.toArray(String[]::new));

    @ParameterizedTest
    @ValueSource(strings = {"A,B", "B,C", "A,B,C"})
    void everyNodeReadsAndListsAWriteForFullOwners(String full) {
        story.node("A").written(put("old"));
        story.disk(DiskState.FULL, full.split(","));

        story.node("A").written(put("newer"));

        for (String name : ALL) {
            assertThat(story.node(name).values()).as(name).containsExactly("newer");
            assertThat(listed(name)).as(name).containsExactly("newer");
        }
        assertThat(valuesOf(story.node("B").stored())).as("no read repair").containsExactly("old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A,B", "B,C", "A,B,C"})
    void deleteRemovesAValueThatFullOwnersLack(String full) {
        story.disk(DiskState.FULL, full.split(","));
        story.node("A").written(put("v"));

        story.node("B").written(delete("d"));

        assertThat(story.node("D").hint().values()).as("the hint's space").isEmpty();
        assertThat(listed("F")).isEmpty();
        story.disk(DiskState.OK, "A", "B", "C");
        story.pass(30_000);
        assertThat(story.node("A").values()).isEmpty();
    }

    @Test
    void ownerThatAsksNoOtherOwnerStillFindsTheHints() {
        Story all = Story.of(3, 1, 3, "A", "B", "C", "D", "E");
        all.disk(DiskState.FULL, "A", "B");
        all.node("C").written(put("v"));

        all.node("A").written(delete("d"));

        assertThat(all.node("C").values()).isEmpty();
    }

    @Test
    void plainPutReplacesAHintOnAnotherFallback() {
        story.disk(DiskState.FULL, "A", "B", "C", "F");
        story.node("A").written(put("first"));
        story.disk(DiskState.SCARCE, "D", "E");
        story.disk(DiskState.OK, "F");

        story.node("A").written(put("second"));

        assertThat(story.node("A").values()).containsExactly("second");
    }

    @Test
    void conditionsSeeAWriteForFullOwners() {
        story.disk(DiskState.FULL, "A", "B", "C", "F");
        story.node("A").written(put("v"));
        story.disk(DiskState.SCARCE, "D", "E");
        story.disk(DiskState.OK, "F");

        assertThat(story.node("A").write(on(ABSENT, put("w")))).isInstanceOf(WriteOutcome.ConditionFailed.class);
        assertThat(story.node("A").write(on(PRESENT, delete("d")))).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void retryOfAWriteThatOnlyHintsKnowMakesNoSecondVersion() {
        story.disk(DiskState.FULL, "A", "B", "C", "F");
        story.node("A").written(put("v"));
        story.disk(DiskState.SCARCE, "D", "E");
        story.disk(DiskState.OK, "F");

        story.node("A").written(put("v"));

        assertThat(story.node("F").hint().live())
                .isEqualTo(story.node("D").hint().live());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ownersWithRoomAgainAreNoWitnessesUntilTheHintsAreDelivered(boolean restarts) {
        story.disk(DiskState.FULL, "A", "B", "C");
        story.node("A").written(put("v"));
        story.hold(Request.Write.class);

        story.disk(DiskState.OK, "A", "B", "C");
        if (restarts) {
            ALL.forEach(name -> story.node(name).restart());
        }
        story.pass(60_000);

        assertThat(story.node("A").stored().isAbsent()).isTrue();
        assertThat(story.node("A").values()).containsExactly("v");
        assertThat(listed("F")).containsExactly("v");
    }

    @Test
    void ownerThatCouldNotNoteItsFullDiskReadsTheHintsAfterARestart() {
        Story single = Story.of(1, 1, 1, "A", "B", "C");
        single.disk(DiskState.FULL, "A");
        single.node("B").written(put("first"));
        single.hold(Request.Write.class);
        single.disk(DiskState.OK, "A");
        single.node("A").disk.dropNote("handoff.behind.0");

        single.node("A").restartAfterFullDisk();

        assertThat(single.node("A").stored().isAbsent()).isTrue();
        assertThat(single.node("A").values()).containsExactly("first");
        single.node("A").written(put("second"));
        assertThat(single.node("B").values()).containsExactly("second");
    }

    @Test
    void fallbacksAreNoLongerAskedOnceTheHintsAreDelivered() {
        story.disk(DiskState.FULL, "A", "B", "C");
        story.node("A").written(put("v"));
        story.disk(DiskState.OK, "A", "B", "C");
        story.pass(60_000);
        story.node("B").restart();
        List<Message> sent = new ArrayList<>();
        story.onTheWay(message -> {
            sent.add(message);
            return message;
        });

        assertThat(story.node("A").values()).containsExactly("v");
        assertThat(story.node("B").values()).containsExactly("v");

        assertThat(sent).noneMatch(message -> message instanceof Request.ReadHint || message instanceof KeysRequest);
    }

    @Test
    void allOwnersMakeUpForASilentFallback() {
        story.disk(DiskState.FULL, "A", "B", "E", "F");
        story.node("C").written(put("v"));
        story.hold("A", "D");

        assertThat(story.node("A").values()).containsExactly("v");
        assertThat(listed("A")).containsExactly("v");
        story.node("A").written(delete("d"));
        assertThat(story.node("A").values()).isEmpty();
    }

    @Test
    void refusalsOfOwnersOutOfReachDoNotEndTheWaitForAnother() {
        Story five = Story.of(5, 2, 4, "A", "B", "C", "D", "E", "F", "G");
        five.disk(DiskState.FULL, "A", "B", "C", "D", "E");
        five.node("A").cannotReach("D", "E", "F");
        five.node("D").readsFail = true;
        five.node("E").readsFail = true;
        five.hold("C", "A");

        List<ReadOutcome> outcomes = five.node("A").startGet(KEY);
        five.release();

        assertThat(outcomes).containsExactly(new ReadOutcome.Answer(KeyState.EMPTY));
    }

    @Test
    void ownerAfterALateRefusalHasTimeToAskTheOthers() {
        List<Integer> startByMillis = new ArrayList<>();
        story.onTheWay(message -> {
            if (message instanceof Request.Forward forward) {
                startByMillis.add(forward.startByMillis());
            }
            return message;
        });
        story.node("A").fillsUp();
        story.hold("A", "F");

        List<WriteOutcome> outcomes = story.node("F").start(put("v"));
        story.pass(990);
        story.release();

        assertThat(startByMillis).containsExactly(1_000, (5_000 - 990) / 5);
        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void absenceIsNotReportedWhileAllCopiesAreOutOfReach() {
        story.disk(DiskState.FULL, "A", "B", "C");
        story.node("A").written(put("v"));
        story.node("A").cannotReach("D", "E", "F");

        assertThat(story.node("A").get()).isInstanceOf(ReadOutcome.QuorumNotMet.class);
        assertThat(((KeysOutcome.Page) story.node("A").list(KEYS)).incomplete().orElseThrow())
                .contains("keys may be missing", "(A, B, C)", "(D, E, F)", "free disk space");
        assertThat(story.node("A").write(on(PRESENT, delete("d"))))
                .isInstanceOfSatisfying(
                        WriteOutcome.Rejected.class,
                        rejected -> assertThat(rejected.why()).isEqualTo(WriteOutcome.Why.CONDITION_UNCHECKED));
    }

    @Test
    void ownersWithRoomAreWitnessesWhileFallbacksAreOutOfReach() {
        story.disk(DiskState.FULL, "A");
        story.node("A").cannotReach("D", "E", "F");

        assertThat(story.node("A").values()).isEmpty();
        assertThat(listed("A")).isEmpty();
        assertThat(story.node("A").write(delete("d"))).isInstanceOf(WriteOutcome.NothingToDelete.class);
    }

    @Test
    void storeWhoseDisksAreAllFullListsAndDeletes() {
        story.disk(DiskState.FULL, "A", "B", "C");
        story.node("A").written(put("v"));
        story.disk(DiskState.FULL, "D", "E", "F");
        assertThat(listed("F")).containsExactly("v");

        story.node("F").written(delete("d"));

        assertThat(listed("F")).isEmpty();
        assertThat(ALL).allMatch(name -> story.node(name).hint().values().isEmpty());
    }

    @Test
    void pagesEndWhereTheHintsEnd() {
        List<Key> keys = List.of(KEY, Key.of("b"), Key.of("c"), Key.of("d"), Key.of("e"));
        for (Key key : keys) {
            story.disk(keys.indexOf(key) < 2 ? DiskState.OK : DiskState.FULL, "A", "B", "C");
            story.node("A").written(Spelled.write(key, "", new byte[1], "id", Optional.empty(), Condition.NONE));
        }

        List<Key> listed = new ArrayList<>();
        for (Optional<KeysQuery.Place> next = Optional.of(KeysQuery.Place.FIRST); next.isPresent(); ) {
            KeysQuery query = new KeysQuery(Optional.empty(), next.get(), 1, false);
            KeysOutcome.Page page = (KeysOutcome.Page) story.node("F").list(query);
            page.keys().stream().map(Reply.KeyRecord::key).forEach(listed::add);
            next = page.next();
        }

        assertThat(listed).containsExactlyInAnyOrderElementsOf(keys);
    }

    /** The values of a page that does not call itself incomplete. */
    private List<String> listed(String node) {
        KeysOutcome.Page page = (KeysOutcome.Page) story.node(node).list(KEYS);
        assertThat(page.incomplete()).isEmpty();
        return page.keys().stream()
                .flatMap(record -> valuesOf(record.state()).stream())
                .toList();
    }
}
