package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.on;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.DiskState;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Patches of the members within a field (PROTOCOL rules 38 and 41). */
class NestedPatchStoriesTest extends PatchStories {
    @Test
    void nestedPatchOfACoordinatorWithoutTheFieldErasesNoMember() {
        Story wide = Story.of(3, 2, 2, "a", "b", "c", "d", "e");
        wide.node("a").written(patch("{'prefs':{'lang':'en','ui':{'theme':'dark','size':1}}}"));
        wide.node("d").cannotReach("a", "b", "c");
        List.of("a", "b", "c").forEach(owner -> wide.hold("d", owner));

        wide.node("d").written(patch("{'prefs':{'tz':'CET','ui':{'size':2}}}"));
        wide.release();
        List<String> joined = shown(wide.node("b"));
        wide.node("c").written(patch("{'prefs':{'lang':null}}"));

        assertThat(joined).containsExactly("{'prefs':{'lang':'en','tz':'CET','ui':{'size':2,'theme':'dark'}}}");
        assertThat(shown(wide.node("b"))).containsExactly("{'prefs':{'tz':'CET','ui':{'size':2,'theme':'dark'}}}");
    }

    @ParameterizedTest
    @EnumSource(names = {"OK", "SCARCE"})
    void concurrentNestedPatchesAtAnyNodesAreAppliedInTurn(DiskState disks) {
        story.disk(disks, "a", "b", "c", "d");
        a.written(patch("{'items':{'tea':1,'egg':1}}"));
        story.hold(Request.Write.class);

        List<List<WriteOutcome>> outcomes = List.of(
                b.start(patch("{'items':{'tea':null}}")),
                c.start(patch("{'items':{'jam':1}}")),
                d.start(patch("{'items':{'egg':2}}")));
        story.release();

        assertThat(outcomes)
                .allSatisfy(one -> assertThat(one).singleElement().isInstanceOf(WriteOutcome.Written.class));
        assertThat(shown(c)).containsExactly("{'items':{'egg':2,'jam':1}}");
    }

    @Test
    void slowFirstOwnerIsAwaited() {
        a.written(patch("{'items':{'tea':1,'jam':1}}"));
        List.of("b", "c", "d").forEach(other -> story.hold(other, "a"));

        List<WriteOutcome> first = b.start(patch("{'items':{'tea':2}}"));
        List<WriteOutcome> second = c.start(patch("{'items':{'jam':2}}"));
        story.pass(3_000);
        List<WriteOutcome> early = List.copyOf(first);
        story.release();

        assertThat(early).isEmpty();
        assertThat(List.of(first, second)).allMatch(one -> one.get(0) instanceof WriteOutcome.Written);
        assertThat(shown(b)).containsExactly("{'items':{'jam':2,'tea':2}}");
    }

    @Test
    void busyFirstOwnerRefusesThePatch() {
        a.holdDisk();
        IntStream.range(0, 100).forEach(i -> a.start(patch("{'n':" + i + "}")));

        List<WriteOutcome> outcomes = b.start(patch("{'items':{'tea':1}}"));

        assertThat(outcomes).containsExactly(new WriteOutcome.Rejected(WriteOutcome.Why.OVERLOADED, 0, 2));
    }

    @Test
    void ownerWritesANestedPatchItselfOnceTheSilentOwnersAreOutOfReach() {
        a.written(patch("{'items':{'tea':1}}"));
        story.hold("c", "a");
        story.hold("c", "b");

        List<WriteOutcome> outcomes = c.start(patch("{'items':{'jam':1}}"));
        story.pass(1_000);
        c.isDisconnectedFrom("a");
        story.pass(1_000);
        c.isDisconnectedFrom("b");
        story.pass(1_000);
        story.release();

        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        assertThat(shown(b)).containsExactly("{'items':{'jam':1,'tea':1}}");
    }

    @Test
    void nextOwnerTakesOverOnlyWhenAStoppingOwnerHasFinished() {
        a.holdDisk();
        List<WriteOutcome> first = d.start(patch("{'items':{'tea':1}}"));
        List<String> finished = new ArrayList<>();
        a.finishWrites(() -> finished.add("a"));

        List<WriteOutcome> second = c.start(patch("{'items':{'tea':null,'jam':1}}"));
        story.pass(500);
        boolean hasWaited = finished.isEmpty() && second.isEmpty();
        a.releaseDisk();
        story.pass(100);
        List.of(b, c, d).forEach(other -> other.isDisconnectedFrom("a"));
        story.pass(100);

        assertThat(hasWaited).isTrue();
        assertThat(finished).containsExactly("a");
        assertThat(List.of(first, second)).allMatch(one -> one.get(0) instanceof WriteOutcome.Written);
        assertThat(shown(b)).containsExactly("{'items':{'jam':1}}");
    }

    @Test
    void returningOwnerBuildsOnThePatchThatTheNextOwnerStillWrites() {
        a.written(patch("{'items':{'tea':1,'jam':1}}"));
        b.isDisconnectedFrom("a");
        b.holdDisk();
        b.start(patch("{'items':{'tea':2}}"));
        story.pass(10);
        b.reaches("a");

        a.start(patch("{'items':{'jam':2}}"));
        story.pass(500);
        b.releaseDisk();

        assertThat(shown(c)).containsExactly("{'items':{'jam':2,'tea':2}}");
    }

    @Test
    void nextOwnerLeavesPatchesToAReturningOwnerBeforeItSeesItInReach() {
        a.written(patch("{'items':{'tea':1,'jam':1}}"));
        b.isDisconnectedFrom("a");
        a.holdDisk();
        a.start(patch("{'items':{'tea':2}}"));
        story.pass(10);

        b.start(patch("{'items':{'jam':2}}"));
        story.pass(200);
        b.reaches("a");
        a.releaseDisk();
        story.pass(200);

        assertThat(shown(c)).containsExactly("{'items':{'jam':2,'tea':2}}");
    }

    @Test
    void nodeThatAloneCannotReachTheFirstOwnerStillWritesItsPatch() {
        d.isDisconnectedFrom("a");
        story.hold("d", "a");

        d.written(patch("{'items':{'tea':1}}"));

        assertThat(shown(c)).containsExactly("{'items':{'tea':1}}");
    }

    @Test
    void firstOwnerWithAnUnreadableRecordIsPassedOver() {
        a.readsFail = true;

        d.written(patch("{'items':{'tea':1}}"));

        assertThat(shown(c)).containsExactly("{'items':{'tea':1}}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'b':1,'c':{'d':1}} | {'b':2,'c':{'e':null}} | {'b':2,'c':{'d':1,'e':null}}
            {'b':{'c':1}}       | {'b':[{'d':1}]}        | {'b':[{'d':1}]}
            {'b':1}             | 5                      | 5
            5                   | {'b':1}                | {'b':1}
            """)
    void concurrentValuesOfAFieldAreJoinedIfTheyAreObjects(String earlier, String later, String result) {
        a.written(wholeObject("{'a':" + earlier + "}", CausalContext.EMPTY));
        story.pass(1_000);
        b.written(wholeObject("{'a':" + later + "}", CausalContext.EMPTY));

        String tag = c.got().values().get(0).sibling().identity().toString();

        assertThat(shown(c)).containsExactly("{'a':" + result + "}");
        assertThat(c.write(on(new Condition(Condition.Test.MATCH, List.of(tag)), delete("if unchanged"))))
                .isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void membersThatOnlyAReplacedAttemptHasOutlastItsFieldTombstone() {
        aloneAtC(patch("{'items':{'egg':1}}"));
        ClientWrite retried = patch("{'items':{'tea':1}}");
        aloneAtC(retried);
        a.written(retried);
        a.written(patch("{'items':{'tea':2}}"));

        rejoinC();
        churn(100);

        assertThat(shown(b)).containsExactly("{'items':{'egg':1,'tea':2}}");
    }

    @Test
    void firstAttemptOfARemovedFieldDoesNotJoinTheValueThatTheFieldGetsLater() {
        ClientWrite retried = patch("{'items':{'tea':1}}");
        aloneAtC(retried);
        a.written(retried);
        a.written(patch("{'items':null}"));
        a.written(patch("{'items':{'jam':1}}"));

        rejoinC();

        assertThat(shown(c)).containsExactly("{'items':{'jam':1}}");
    }
}
