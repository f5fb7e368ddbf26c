package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.KEY;
import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.put;
import static dev.stator.node.kernel.Story.touch;
import static dev.stator.node.kernel.Story.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.StoreSettings.ConflictResolution;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.DiskState;
import dev.stator.node.message.Operation;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.EntityTag;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Touches and renewing patches (PROTOCOL §8). The clocks begin at 1 s, and only {@code pass} moves them. */
class RenewalStoriesTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final List<String> OWNERS = List.of("a", "b", "c");

    private Story story = Story.of(3, 2, 2, "a", "b", "c", "d");
    private int writes;

    @ParameterizedTest
    @EnumSource(ConflictResolution.class)
    void touchAtAnyNodeRenewsTheSameVersionOnAllOwners(ConflictResolution conflicts) {
        use(conflicts);
        WriteOutcome.Written put = written("a", expiring("milk"));
        DottedSet dots = story.node("a").stored().known();

        WriteOutcome.Written touched = written("d", touch(HOUR));

        assertThat(touched.renewedUntil()).isEqualTo(1_000 + HOUR);
        assertThat(touched.identity()).isEqualTo(put.identity());
        assertThat(touched.context()).isEqualTo(CausalContext.EMPTY);
        for (String owner : OWNERS) {
            assertThat(story.node(owner).stored().known()).isEqualTo(dots);
            assertThat(expiries(owner)).containsExactly(1_000 + HOUR);
        }
        story.pass(HOUR - 1);
        assertThat(shown("c")).containsExactly("milk");
        story.pass(1);
        assertThat(shown("c")).isEmpty();
    }

    @Test
    void touchShortensNoTtlAndGivesNone() {
        written("a", expiring("milk"));
        assertThat(written("b", touch(1_000)).renewedUntil()).isEqualTo(1_000 + MINUTE);

        written("a", put("tea"));
        assertThat(written("b", touch(1_000)).renewedUntil()).isEqualTo(Sibling.NEVER);

        assertThat(expiries("c")).containsExactly(Sibling.NEVER);
    }

    @Test
    void touchCreatesNothingAndRevivesNothing() {
        assertThat(outcome("d", touch(HOUR))).isInstanceOf(WriteOutcome.NothingToRenew.class);
        assertThat(story.node("a").stored().isAbsent()).isTrue();

        written("a", expiring("milk"));
        story.pass(MINUTE);

        assertThat(outcome("b", touch(HOUR))).isInstanceOf(WriteOutcome.NothingToRenew.class);
    }

    @Test
    void touchRenewsEachSiblingAndReportsTheEarliestExpiry() {
        written("a", write(new Operation.Put("t"), MINUTE, "milk", Optional.of(CausalContext.EMPTY)));
        written("a", write(new Operation.Put("t"), 2 * HOUR, "tea", Optional.of(CausalContext.EMPTY)));

        WriteOutcome.Written touched = written("b", touch(HOUR));

        assertThat(touched.siblings()).isEqualTo(2);
        assertThat(touched.renewedUntil()).isEqualTo(1_000 + HOUR);
        assertThat(touched.identity())
                .isEqualTo(EntityTag.identityOf(story.node("c").stored().values()));
        assertThat(expiries("c")).containsExactly(1_000 + HOUR, 1_000 + 2 * HOUR);
    }

    @ParameterizedTest
    @EnumSource(ConflictResolution.class)
    void deleteWinsAgainstATouchThatArrivesAfterIt(ConflictResolution conflicts) {
        use(conflicts);
        CausalContext seen = written("a", expiring("milk")).context();
        story.hold(Request.Write.class);
        List<WriteOutcome> touched = story.node("a").start(touch(HOUR));
        story.node("b").start(delete("logout", seen));

        story.release();

        assertThat(touched).singleElement().isInstanceOf(WriteOutcome.Written.class);
        assertThat(OWNERS).allMatch(owner -> !story.node(owner).stored().hasValues());
    }

    @Test
    void ownerThatLacksTheValueFetchesItForItsTouch() {
        withoutC(expiring("milk"));

        written("c", touch(HOUR));

        assertThat(valuesOf(story.node("c").stored())).containsExactly("milk");
        assertThat(OWNERS).allMatch(owner -> expiries(owner).equals(List.of(1_000 + HOUR)));
    }

    @Test
    void touchSendsNoLargeValueToOwnersThatHaveIt() {
        written("a", expiring("milk".repeat(10_000)));
        List<KeyState> sent = new ArrayList<>();
        story.onTheWay(message -> {
            if (message instanceof Request.Write write) {
                sent.add(write.state());
            } else if (message instanceof Reply.State answer) {
                sent.add(answer.state());
            }
            return message;
        });

        written("a", touch(HOUR));

        assertThat(sent).hasSize(3).noneMatch(KeyState::isWhole);
    }

    @Test
    void renewalsNeedAReadQuorum() {
        written("a", patch(false, MINUTE, "{'tea':1}"));
        story.node("b").readsFail = true;
        story.node("c").readsFail = true;

        for (ClientWrite renewal : List.of(touch(HOUR), patch(true, HOUR, "{'jam':1}"))) {
            assertThat(outcome("a", renewal))
                    .isEqualTo(new WriteOutcome.Rejected(WriteOutcome.Why.TOO_FEW_STORES, 1, 2));
        }
    }

    @Test
    void renewalsAreRefusedBesideAnOlderNode() {
        written("a", expiring("milk"));
        story.node("a").olderNodes = Set.of(story.node("d").id);

        assertThat(outcome("a", touch(HOUR)))
                .isEqualTo(new WriteOutcome.Rejected(WriteOutcome.Why.OLDER_RELEASE, 0, 2));
    }

    @Test
    void touchIsNotAcknowledgedIfAnOwnerTurnsOutToBeOlder() {
        written("a", expiring("milk"));
        story.hold(Request.Write.class);
        List<WriteOutcome> touched = story.node("a").start(touch(HOUR));

        story.node("a").olderNodes = Set.of(story.node("b").id);
        story.release();

        assertThat(touched).singleElement().isInstanceOf(WriteOutcome.Indeterminate.class);
    }

    @Test
    void nodeWhoseClockIsOffLeavesATouchToAnother() {
        written("a", expiring("milk"));
        story.node("b").setClock(10 * HOUR);
        story.node("b").findsItsClockWrong();

        assertThat(written("b", touch(HOUR)).renewedUntil()).isEqualTo(1_000 + HOUR);
    }

    @Test
    void antiEntropyRepairsAnOwnerThatHasMissedATouch() {
        written("a", expiring("milk"));
        withoutC(touch(HOUR));
        story.compareTrees();

        story.pass(2 * MINUTE);

        assertThat(expiries("c")).containsExactly(1_000 + HOUR);
    }

    @ParameterizedTest
    @EnumSource(ConflictResolution.class)
    void fullOwnerThatHasMissedATouchDestroysNothing(ConflictResolution conflicts) {
        use(conflicts);
        written("a", expiring("milk"));
        withoutC(touch(HOUR));
        story.node("c").disk(DiskState.FULL);

        story.pass(3 * MINUTE);
        assertThat(OWNERS).allMatch(owner -> story.node(owner).stored().hasValues());

        story.pass(HOUR);
        assertThat(OWNERS).noneMatch(owner -> story.node(owner).stored().hasValues());
    }

    @Test
    void fullOwnerWaitsForAnOwnerInReachAndNotForOneThatIsDown() {
        written("a", expiring("milk"));
        story.node("c").disk(DiskState.FULL);
        story.hold("a", "c");

        story.pass(3 * MINUTE);
        assertThat(story.node("c").stored().hasValues()).isTrue();

        story.node("c").cannotReach("a");
        story.pass(MINUTE);
        assertThat(story.node("c").stored().hasValues()).isFalse();
    }

    @Test
    void putAtTheLimitKeepsASiblingThatOtherOwnersHaveRenewed() {
        for (String value : List.of("1", "2", "3")) { // as many as a Story allows
            written("a", write(new Operation.Put("t"), MINUTE, value, Optional.of(CausalContext.EMPTY)));
        }
        withoutC(touch(HOUR));
        story.pass(2 * MINUTE);

        assertThat(outcome("c", put("4", CausalContext.EMPTY))).isInstanceOf(WriteOutcome.TooManySiblings.class);
    }

    @Test
    void patchRenewsTheOtherFieldsOnlyIfItIsToldTo() {
        written("a", patch(false, MINUTE, "{'tea':1}"));
        written("a", patch(false, 0, "{'note':1}"));
        written("b", patch(true, 2 * MINUTE, "{'jam':1}"));
        written("c", patch(false, HOUR, "{'egg':1}"));

        story.pass(2 * MINUTE - 1);
        assertThat(shown("d")).containsExactly("{'egg':1,'jam':1,'note':1,'tea':1}");
        story.pass(1);
        assertThat(shown("d")).containsExactly("{'egg':1,'note':1}");
    }

    @Test
    void saveThatRacesWithALogoutLeavesOnlyItsOwnFields() {
        written("a", patch(false, MINUTE, "{'created':1,'user':1}"));
        CausalContext seen = CausalContext.of(story.node("a").stored());
        story.hold(Request.Write.class);
        story.node("a").start(patch(true, HOUR, "{'accessed':1}"));
        story.node("b").start(delete("logout", seen));

        story.release();

        assertThat(shown("c")).containsExactly("{'accessed':1}");
    }

    @Test
    void ttlOfARemovalDoesNotKeepAnObjectBeyondItsFields() {
        written("a", patch(false, MINUTE, "{'tea':1,'jam':1}"));

        written("a", patch(false, HOUR, "{'jam':null}"));

        story.pass(MINUTE);
        assertThat(shown("b")).isEmpty();
    }

    @Test
    void emptyPatchRenewsAnEmptyObjectAsATouchDoes() {
        written("a", patch(true, HOUR, "{}"));
        assertThat(written("a", patch(true, MINUTE, "{}")).renewedUntil()).isEqualTo(1_000 + HOUR);
        assertThat(written("a", patch(true, 2 * HOUR, "{}")).renewedUntil()).isEqualTo(1_000 + 2 * HOUR);

        written("a", patch(false, 0, "{'tea':1}"));
        written("a", patch(false, 0, "{'tea':null}"));

        assertThat(written("a", patch(true, MINUTE, "{}")).renewedUntil()).isEqualTo(Sibling.NEVER);
    }

    @Test
    void patchesKeepAFieldWhoseRenewalOnlyOneOwnerHas() {
        written("a", patch(false, MINUTE, "{'tea':1}"));
        story.hold(Request.Write.class);
        story.hold(Request.Hint.class);
        story.node("c").start(touch(HOUR));
        story.pass(2 * MINUTE);
        story.loseHeldAndRelease();

        for (int i = 0; i < 20; i++) {
            written("a", patch(false, 0, "{'jam':1}"));
        }

        assertThat(shown("a")).containsExactly("{'jam':1,'tea':1}");
    }

    @Test
    void patchesDropExpiredFieldsAlsoWhileAnOwnerIsDown() {
        written("a", patch(false, MINUTE, "{'tea':1}"));
        story.pass(2 * MINUTE);
        story.node("a").cannotReach("c");
        story.hold("a", "c");

        for (int i = 0; i < 20; i++) {
            written("a", patch(false, 0, "{'jam':1}"));
        }

        assertThat(story.node("b").stored().live())
                .noneMatch(one -> one.sibling().fieldName().equals("tea"));
    }

    @Test
    void shortTtlsDoNotGrowARecordWithoutBound() {
        for (int i = 0; i < 8; i++) {
            written("a", patch(false, 1_000, PatchStories.fields(600 * i, 600, "1")));
            story.pass(1_000);
        }

        assertThat(story.node("a").stored().live()).hasSizeLessThan(2_000);
    }

    private void use(ConflictResolution conflicts) {
        story = Story.of(conflicts, StoreSettings.Durability.FSYNC, "a", "b", "c", "d");
    }

    /** The owners a and b get the write. No message or hint brings it to c. */
    private void withoutC(ClientWrite write) {
        story.hold("a", "c");
        story.hold("a", "d");
        written("a", write);
        story.node("a").restart();
        story.loseHeldAndRelease();
    }

    private WriteOutcome outcome(String node, ClientWrite write) {
        return story.node(node).start(write).get(0);
    }

    private WriteOutcome.Written written(String node, ClientWrite write) {
        return (WriteOutcome.Written) outcome(node, write);
    }

    private List<String> shown(String node) {
        KeyState state = ((ReadOutcome.Answer) story.node(node).startGet(KEY).get(0)).state();
        return valuesOf(state).stream().map(text -> text.replace('"', '\'')).toList();
    }

    private List<Long> expiries(String owner) {
        return story.node(owner).stored().values().stream()
                .map(one -> one.sibling().expires())
                .toList();
    }

    private ClientWrite expiring(String value) {
        return write(new Operation.Put("text/plain"), MINUTE, value, Optional.empty());
    }

    private ClientWrite patch(boolean renews, long ttlMillis, String json) {
        return write(new Operation.MergePatch(renews), ttlMillis, json.replace('\'', '"'), Optional.empty());
    }

    private ClientWrite write(Operation operation, long ttlMillis, String body, Optional<CausalContext> context) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        return ClientWrite.of(KEY, operation, ttlMillis, bytes, "id" + writes++, context, Condition.NONE);
    }
}
