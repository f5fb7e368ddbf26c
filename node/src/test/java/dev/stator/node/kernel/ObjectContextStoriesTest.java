package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.on;
import static dev.stator.node.kernel.Story.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.AgeLimits;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.EntityTag;
import dev.stator.node.version.ExpiryTombstone;
import dev.stator.node.version.FieldRole;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.WriteIdentity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which fields of an object a context covers (PROTOCOL rules 6 and 39). */
class ObjectContextStoriesTest extends PatchStories {
    private static final ContextToken TOKENS = new ContextToken("cluster");

    @Test
    void deleteRemovesTheFieldsThatItHasSeen() {
        a.written(patch("{'tea':1,'jam':1}"));
        CausalContext seen = CausalContext.of(a.got());
        b.written(patch("{'milk':1,'jam':2}"));

        c.written(delete("first", seen));
        List<String> left = shown(a);
        c.written(delete("second"));

        assertThat(left).containsExactly("{'jam':2,'milk':1}");
        assertThat(shown(a)).isEmpty();
        assertThat(a.stored().hasValues()).isFalse();
    }

    @Test
    void contextOfAPatchCoversOnlyTheFieldsThatItHasSet() {
        a.written(patch("{'tea':1,'jam':1,'rum':1}"));
        a.written(patch("{'egg':1}"));
        CausalContext ofPatch = a.written(patch("{'tea':2,'rum':null}")).context();

        CausalContext ofDelete = b.written(delete("first", ofPatch)).context();
        List<String> left = shown(c);
        c.written(put("plain", ofDelete));

        assertThat(left).containsExactly("{'egg':1,'jam':1}");
        assertThat(shown(a)).containsExactly("plain", "{'egg':1,'jam':1}");
    }

    @Test
    void freshContextCoversAnObjectBesideHundredsOfExpiredFields() {
        a.written(patch("{'name':'Ada'}"));
        a.written(write(Spelled.withTtl(Spelled.MERGE_PATCH, 1_000), fields(0, 200, "1")));
        KeyState onFullDisk = ExpiryTombstone.replacing(a.stored(), Sibling.NEVER - 1, Set.of(), new AgeLimits(0, 0));

        CausalContext seen = TOKENS.decode(Story.KEY, TOKENS.of(Story.KEY, onFullDisk));

        assertThat(onFullDisk.known().actors()).hasSizeGreaterThan(200);
        assertThat(onFullDisk.replacedBy(seen))
                .anyMatch(version -> version.sibling().role() == FieldRole.FIELD);
    }

    @Test
    void freshContextCoversTheFieldsOfHundredsOfProcessesAlsoAtAStaleCoordinator() {
        story.hold("a", "c");
        patchFromProcesses(300);
        CausalContext seen = TOKENS.decode(Story.KEY, TOKENS.of(Story.KEY, a.got()));
        b.written(patch("{'later':1,'f299':2}"));
        story.loseHeldAndRelease();

        c.written(delete("checkout", seen));

        assertThat(shown(a)).containsExactly("{'f299':2,'later':1}");
    }

    @Test
    void writeIsRefusedOnceTheFieldsOfItsSummaryHaveChanged() {
        patchFromProcesses(300);
        CausalContext seen = TOKENS.decode(Story.KEY, TOKENS.of(Story.KEY, a.got()));
        b.written(patch("{'f0':2}"));
        List<String> before = shown(a);

        List<WriteOutcome> outcomes =
                List.of(c.write(delete("first", seen)), d.write(put("plain", seen)), a.write(wholeObject("{}", seen)));
        List<String> left = shown(a);
        CausalContext again = TOKENS.decode(Story.KEY, TOKENS.of(Story.KEY, a.got()));
        c.written(delete("second", again));
        c.written(delete("third", again));

        assertThat(outcomes).containsOnly(new WriteOutcome.ContextOutdated());
        assertThat(left).isEqualTo(before);
        assertThat(shown(a)).isEmpty();
    }

    @Test
    void retriedPatchReturnsTheEntityTagOfTheObjectOnlyWhileNoWriteHasFollowed() {
        ClientWrite lost = patch("{'stock':9}");
        WriteIdentity first = a.written(lost).identity();
        WriteIdentity retried = b.written(lost).identity();
        b.written(patch("{'stock':109}"));

        Condition unchanged = new Condition(
                Condition.Test.MATCH, List.of(c.written(lost).identity().toString()));

        assertThat(retried).isEqualTo(first);
        assertThat(c.write(on(unchanged, patch("{'stock':8}")))).isEqualTo(new WriteOutcome.ConditionFailed());
    }

    @Test
    void wholeObjectDoesNotReturnTheEntityTagOfAConcurrentPatch() {
        a.written(patch("{'tea':1}"));
        CausalContext seen = CausalContext.of(a.got());
        b.written(patch("{'jam':1}"));

        WriteIdentity tag = c.written(wholeObject("{'tea':2}", seen)).identity();

        assertThat(tag).isNotEqualTo(EntityTag.identityOf(a.got().values()));
    }

    @Test
    void wholeObjectReturnsItsEntityTagBesideADeleteButNotAfterAPatch() {
        a.written(patch("{'tea':1}"));
        a.written(delete("checkout"));
        ClientWrite whole = wholeObject("{'tea':2,'jam':1}", CausalContext.EMPTY);

        WriteIdentity first = c.written(whole).identity();
        WriteIdentity shown = EntityTag.identityOf(a.got().values());
        b.written(patch("{'jam':null}"));
        WriteIdentity retried = c.written(whole).identity();

        assertThat(first).isEqualTo(shown);
        assertThat(retried).isNotEqualTo(EntityTag.identityOf(a.got().values()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void objectThatIsWrittenWholeKeepsTheFieldTombstonesOfOneWrite(boolean withContext) {
        for (int i = 0; i < 60; i++) {
            Optional<CausalContext> seen =
                    Optional.of(CausalContext.of(b.got())).filter(_ -> withContext);
            List.of(a, c, d)
                    .get(i % 3)
                    .written(write(Spelled.WHOLE_OBJECT, "{'value':" + fields(0, 20, "" + i) + "}", seen));
        }

        assertThat(List.of(a, b, c)).allMatch(owner -> owner.stored().live().size() == 1 + 20 + 20);
    }

    @Test
    void wholeObjectsKeepTheTombstoneOfAnAttemptWhoseOwnerIsAway() {
        ClientWrite retried = patch("{'tea':1}");
        aloneAtC(retried);
        a.written(retried);
        writeWhole(5);

        rejoinC();
        List<String> rejoined = shown(c);
        writeWhole(2);

        assertThat(rejoined).containsExactly("{'jam':4}");
        assertThat(shown(c)).containsExactly("{'jam':1}");
        assertThat(c.stored().live()).hasSize(3);
    }

    @Test
    void deleteAtACoordinatorThatHasMissedAllPatchesLeavesTheirFieldTombstones() {
        story.hold("a", "b");
        story.hold(Request.Hint.class);
        CausalContext seen = a.written(patch("{'tea':1}")).context();
        story.loseHeldAndRelease();

        b.written(delete("checkout", seen));

        assertThat(b.stored().live()).anyMatch(version -> version.sibling().role() == FieldRole.REMOVED);
    }

    private void writeWhole(int times) {
        for (int i = 0; i < times; i++) {
            a.written(wholeObject("{'jam':" + i + "}", CausalContext.of(a.got())));
        }
    }

    private void patchFromProcesses(int count) {
        for (int i = 0; i < count; i++) {
            a.restart();
            a.written(patch("{'f" + i + "':1}"));
            story.pass(10);
        }
    }
}
