package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.on;
import static dev.stator.node.kernel.Story.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.DiskState;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Patches of an object's fields (PROTOCOL §7). */
class PatchStoriesTest extends PatchStories {
    @Test
    void patchesAtAnyNodeSetAndRemoveFields() {
        a.written(patch("{'tea':2,'jam':1}"));
        d.written(patch("{'tea':null,'milk':[1.50,null]}"));

        assertThat(shown(c)).containsExactly("{'jam':1,'milk':[1.50,null]}");
        assertThat(c.got().values().get(0).sibling().contentType()).isEqualTo("application/json");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'a':'b'}             | {'a':null}                | {}
            {'a':['b']}           | {'a':'c'}                 | {'a':'c'}
            {'a':{'b':'c','x':1}} | {'a':{'b':'d','c':null}}  | {'a':{'b':'d','x':1}}
            {'a':[{'b':'c'}]}     | {'a':{'b':1}}             | {'a':{'b':1}}
            {}                    | {'a':{'bb':{'ccc':null}}} | {'a':{'bb':{}}}
            {'a':{'b':'}\\',['}}  | {'a':{'\\'':'\\\\'}}      | {'a':{'\\'':'\\\\','b':'}\\',['}}
            {'':1}                | {';stator-ttl=5':2}       | {'':1,';stator-ttl=5':2}
            """)
    void resultIsThatOfRfc7396(String first, String second, String result) {
        a.written(patch(first));
        b.written(patch(second));

        assertThat(shown(c)).containsExactly(result);
    }

    @Test
    void concurrentChangesStayAndASetWinsOverARemoval() {
        a.written(patch("{'tea':1,'jam':1,'egg':1}"));

        aloneAtC(patch("{'tea':2,'milk':1,'egg':2}"));
        a.written(patch("{'tea':null,'jam':null,'egg':3}"));
        rejoinC();

        assertThat(List.of(shown(a), shown(b), shown(c))).containsOnly(List.of("{'egg':3,'milk':1,'tea':2}"));
    }

    @Test
    void staleCoordinatorRemovesAValueThatItHasNeverHeld() {
        a.written(patch("{'tea':1}"));
        story.hold("a", "c");
        a.written(patch("{'tea':2,'jam':1}"));
        story.loseHeldAndRelease();

        c.written(patch("{'tea':null}"));

        assertThat(c.stored().isWhole()).isTrue();
        assertThat(shown(b)).containsExactly("{'jam':1}");
    }

    @Test
    void retryTakesEffectOnceAfterEightOtherPatches() {
        ClientWrite removal = patch("{'tea':null}");
        a.written(removal);
        for (int i = 0; i < KeyState.RECENT_MAX; i++) {
            b.written(patch("{'tea':" + i + ",'x':1,'y':1}"));
        }

        c.written(removal);

        assertThat(shown(a)).containsExactly("{'tea':7,'x':1,'y':1}");
    }

    @Test
    void firstAttemptOnAStoppedNodeDoesNotBringARemovedFieldBack() {
        ClientWrite retried = patch("{'tea':1}");
        aloneAtC(retried);
        a.written(retried);
        a.written(patch("{'tea':2}"));
        a.written(patch("{'tea':null}"));
        churn(100);

        rejoinC();
        List<String> atOnce = shown(c);
        churn(100);

        assertThat(atOnce).containsExactly("{}");
        assertThat(shown(c)).containsExactly("{}");
        assertThat(c.stored().live()).hasSizeLessThan(30);
    }

    @Test
    void firstAttemptOnAStoppedNodeDoesNotBringADeletedObjectBack() {
        ClientWrite retried = patch("{'tea':1}");
        aloneAtC(retried);
        a.written(retried);
        a.written(delete("checkout"));

        rejoinC();

        assertThat(shown(c)).isEmpty();
    }

    @Test
    void deleteWithAContextAtTheNodeWithTheFirstAttemptRemovesThatToo() {
        ClientWrite retried = patch("{'tea':1}");
        aloneAtC(retried);
        a.written(retried);
        a.written(patch("{'tea':null,'jam':1}"));
        CausalContext seen = CausalContext.of(a.got());
        story.loseHeldAndRelease();

        c.written(delete("checkout", seen));

        assertThat(shown(c)).isEmpty();
    }

    @Test
    void twoPatchesThatReplaceEachOthersAttemptsLeaveAValue() {
        ClientWrite one = patch("{'tea':1}");
        ClientWrite two = patch("{'tea':2}");
        aloneAtC(one);
        aloneAtC(two);
        a.written(two);
        a.written(one);

        rejoinC();
        churn(100);

        assertThat(shown(b)).containsExactly("{'tea':1}");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
            false, [{'tea':1}]
            true,  []
            """)
    void deleteRemovesRetriedPatchesOnlyIfItsContextKnowsThem(boolean knowsThem, String result) {
        a.written(patch("{'jam':1}"));
        CausalContext before = CausalContext.of(a.got());
        ClientWrite one = patch("{'tea':1}");
        ClientWrite two = patch("{'tea':2}");
        aloneAtC(one);
        aloneAtC(two);
        a.written(two);
        a.written(one);
        CausalContext after = CausalContext.of(a.got());
        rejoinC();

        c.written(delete("checkout", knowsThem ? after : before));

        assertThat(shown(b)).hasToString(result);
    }

    @Test
    void fieldTombstonesAreLimitedWhileAnOwnerIsDown() {
        a.cannotReach("c");
        story.hold("a", "c");

        for (int round = 0; round < 3; round++) {
            a.written(patch(fields(600 * round, 600, "1")));
            a.written(patch(fields(600 * round, 600, "null")));
        }

        assertThat(a.stored().live()).hasSize(1_001);
    }

    @Test
    void putReplacesTheFieldsAndRefusesPatchesUntilADelete() {
        a.written(patch("{'tea':1}"));
        b.written(put("plain"));

        WriteOutcome refused = d.write(patch("{'jam':1}"));
        List<String> plain = shown(a);
        a.written(delete("gone"));
        a.written(patch("{'jam':1}"));

        assertThat(refused).isEqualTo(new WriteOutcome.PlainValue());
        assertThat(plain).containsExactly("plain");
        assertThat(shown(b)).containsExactly("{'jam':1}");
    }

    @Test
    void concurrentPutIsASiblingOfTheObject() {
        a.written(patch("{'tea':1,'jam':1}"));
        b.written(put("plain", CausalContext.EMPTY));

        assertThat(shown(c)).containsExactly("plain", "{'jam':1,'tea':1}");
    }

    @Test
    void eachFieldExpiresByItselfAndARemovalDoesNotProlongTheObject() {
        a.written(write(Spelled.withTtl(Spelled.MERGE_PATCH, 200_000), "{'tea':1}"));
        a.written(write(Spelled.withTtl(Spelled.MERGE_PATCH, 500_000), "{'jam':1,'egg':1}"));

        story.pass(300_000);
        a.written(patch("{'egg':null}"));
        List<String> between = shown(b);
        story.pass(300_000);

        assertThat(between).containsExactly("{'jam':1}");
        assertThat(shown(b)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "3, 1", "3, 2", "3, 3"})
    void fieldTombstonesAreDroppedUnderEachQuorum(int replicas, int writeQuorum) {
        Story.Node owner = Story.of(replicas, 1, writeQuorum, "a", "b", "c").node("a");

        for (int i = 0; i < 200; i++) {
            owner.written(patch("{'item" + i + "':1,'item" + (i - 1) + "':null}"));
        }

        assertThat(owner.stored().live()).hasSizeLessThan(30);
    }

    @Test
    void objectExpiresWithTheLastFieldThatARemovalLeaves() {
        a.written(patch("{'tea':1}"));
        a.written(write(Spelled.withTtl(Spelled.MERGE_PATCH, 200_000), "{'jam':1}"));
        a.written(patch("{'tea':null}"));

        story.pass(300_000);

        assertThat(shown(b)).isEmpty();
    }

    @Test
    void timeOfAnObjectDoesNotGoBackWhenItsLastPatchExpires() {
        a.written(patch("{'tea':1}"));
        story.pass(100_000);
        a.written(write(Spelled.withTtl(Spelled.MERGE_PATCH, 200_000), "{'lock':1}"));
        long modified = b.got().values().get(0).sibling().time();

        story.pass(300_000);

        assertThat(shown(b)).containsExactly("{'tea':1}");
        assertThat(b.got().values().get(0).sibling().time()).isEqualTo(modified);
    }

    @Test
    void wholeObjectExpiresWithItsTtlOrWithItsLastField() {
        a.written(write(Spelled.withTtl(Spelled.WHOLE_OBJECT, 200_000), "{'value':{'tea':1}}"));
        story.pass(300_000);
        List<String> afterTtl = shown(b);

        a.written(write(Spelled.WHOLE_OBJECT, "{'value':{'tea':1},'fieldExpires':{'tea':1}}"));
        story.pass(1_000);

        assertThat(afterTtl).isEmpty();
        assertThat(shown(b)).isEmpty();
    }

    @Test
    void conditionComparesTheEntityTagOfTheWholeObject() {
        a.written(patch("{'tea':1}"));
        String tag = b.written(patch("{'jam':1}")).identity().toString();
        Sibling read = c.got().values().get(0).sibling();
        Sibling listed = c.got().withoutBytes().values().get(0).sibling();
        Condition unchanged = new Condition(Condition.Test.MATCH, List.of(tag));

        assertThat(read.identity()).hasToString(tag);
        assertThat(listed).isEqualTo(read);
        assertThat(c.write(on(unchanged, patch("{'tea':2}")))).isInstanceOf(WriteOutcome.Written.class);
        assertThat(c.write(on(unchanged, delete("late")))).isEqualTo(new WriteOutcome.ConditionFailed());
    }

    @Test
    void patchMayNotMakeAnObjectGrowBeyondItsLimits() {
        a.written(patch(fields(0, 1_000, "1")));
        KeyState before = a.stored();

        assertThat(d.write(patch("{'more':1}")))
                .isInstanceOfSatisfying(
                        WriteOutcome.ObjectTooLarge.class,
                        large -> assertThat(large.fields()).isEqualTo(1_001));
        assertThat(a.write(patch("{'f0':'" + "x".repeat(1_045_000) + "'}")))
                .isInstanceOf(WriteOutcome.ObjectTooLarge.class);
        assertThat(a.stored()).isEqualTo(before);
        assertThat(a.write(patch("{'more':1,'f0':null}"))).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void nodeWithAWrongClockCountsTheExpiredFieldsThatItKeeps() {
        a.written(write(Spelled.withTtl(Spelled.MERGE_PATCH, 1_000), fields(0, 1_000, "1")));
        story.pass(2_000);
        a.findsItsClockWrong();

        assertThat(a.write(patch("{'more':1}"))).isInstanceOf(WriteOutcome.ObjectTooLarge.class);
        assertThat(b.write(patch("{'more':1}"))).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void wholeObjectReplacesAValueAndMayExceedTheLimit() {
        a.written(put("plain"));

        b.written(write(Spelled.WHOLE_OBJECT, "{'value':" + fields(0, 1_500, "1") + ",'fieldExpires':{'f0':1}}"));

        assertThat(shown(a)).singleElement().asString().startsWith("{'f1':1,'f10':1,");
        assertThat(a.write(patch("{'f1':2}"))).isInstanceOf(WriteOutcome.Written.class);
        assertThat(a.write(patch("{'f0':2}"))).isInstanceOf(WriteOutcome.ObjectTooLarge.class);
    }

    @Test
    void ownerGetsTheOlderValuesOfALargeObjectOnlyIfItLacksThem() {
        story.hold("a", "c");
        a.written(wholeObject("{'large':'" + "x".repeat(3 << 20) + "'}", CausalContext.EMPTY));
        story.loseHeldAndRelease();
        List<Boolean> areWhole = new ArrayList<>();
        story.onTheWay(message -> {
            if (message instanceof Request.Write write) {
                areWhole.add(write.state().isWhole());
            }
            return message;
        });

        a.written(patch("{'other':null}"));

        assertThat(areWhole).containsExactly(false, false, true);
        assertThat(c.stored()).isEqualTo(a.stored());
    }

    @Test
    void patchIsWrittenWithoutAnyOwner() {
        Story wide = Story.of(3, 2, 2, "a", "b", "c", "d", "e");
        wide.node("a").written(patch("{'tea':1}"));
        wide.node("d").cannotReach("a", "b", "c");
        List.of("a", "b", "c").forEach(owner -> wide.hold("d", owner));

        wide.node("d").written(patch("{'jam':1}"));
        wide.release();

        assertThat(shown(wide.node("b"))).containsExactly("{'jam':1,'tea':1}");
    }

    @Test
    void patchReadsTheHintsOfFullOwners() {
        Story wide = Story.of(3, 2, 2, "a", "b", "c", "d", "e");
        wide.disk(DiskState.FULL, "a", "b", "c");
        wide.node("d").written(patch("{'tea':1,'jam':1}"));

        wide.node("e").written(patch("{'tea':null}"));

        assertThat(shown(wide.node("a"))).containsExactly("{'jam':1}");
    }

    @Test
    void patchIsRefusedWhileAMemberRunsAnOlderRelease() {
        a.olderNodes = Set.of(d.id);
        WriteOutcome refused = a.write(patch("{'tea':1}"));
        story.remove("d");
        a.see(story.ring(2, 1, List.of("a", "b", "c")));
        b.see(story.ring(2, 1, List.of("a", "b", "c")));

        assertThat(refused).isEqualTo(new WriteOutcome.Rejected(WriteOutcome.Why.OLDER_RELEASE, 0, 2));
        assertThat(a.write(patch("{'tea':1}"))).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void lastWriteWinsStoreTakesNoPatches() {
        Story registers = Story.of(
                StoreSettings.ConflictResolution.LAST_WRITE_WINS, StoreSettings.Durability.FSYNC, "a", "b", "c");

        assertThat(registers.node("a").write(patch("{'tea':1}"))).isEqualTo(new WriteOutcome.NoPatches());
    }
}
