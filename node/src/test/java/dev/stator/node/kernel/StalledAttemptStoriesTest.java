package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.KEY;
import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.put;
import static dev.stator.node.kernel.Story.touch;
import static dev.stator.node.kernel.Story.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Spelled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Node A stalls with the only copy of a write, which its client retries at node B (PROTOCOL rule 12). */
class StalledAttemptStoriesTest {
    private static final String MARKED = "text/plain;stator-import=incomplete";

    private final Story story = Story.of(3, 2, 2, "A", "B", "C");

    @Test
    void deletedPutDoesNotReturn() {
        retry(put("milk"));
        story.node("B").written(delete("d"));

        assertOwnersEndWith();
    }

    @Test
    void overwrittenPutDoesNotBecomeASibling() {
        retry(put("milk"));
        story.node("B").written(put("tea"));

        assertOwnersEndWith("tea");
    }

    @Test
    void putThatNothingHasReplacedStays() {
        retry(put("milk"));
        story.node("B").written(put("tea", CausalContext.EMPTY));

        assertOwnersEndWith("milk", "tea");
    }

    @Test
    void listDoesNotShowTheDeletedPutBeforeItsOwnerIsRepaired() {
        retry(put("milk"));
        story.node("B").written(delete("d"));
        story.loseHeldAndRelease();

        KeysOutcome listed = story.node("A").list(new KeysQuery(Optional.empty(), KeysQuery.Place.FIRST, 10, true));

        assertThat(valuesOf(story.node("A").stored())).containsExactly("milk");
        assertThat(((KeysOutcome.Page) listed).keys()).isEmpty();
    }

    @Test
    void conditionDoesNotSeeTheDeletedPut() {
        retry(put("milk"));
        story.node("B").written(delete("d"));
        assertOwnersEndWith();

        story.node("A").written(put("tea").on(new Condition(Condition.Test.NONE_MATCH, List.of())));

        assertOwnersEndWith("tea");
    }

    @Test
    void renewalDoesNotShowTheOverwrittenPut() {
        retry(write(Spelled.withTtl("text/plain", 3_600_000), "milk", null));
        story.node("B").written(write(Spelled.withTtl("text/plain", 3_600_000), "tea", null));
        assertOwnersEndWith("tea");

        assertThat(story.node("A").write(touch(7_200_000))).isInstanceOf(WriteOutcome.Written.class);

        assertOwnersEndWith("tea");
    }

    @Test
    void overwrittenPutDoesNotReturnOnceTheKeyHasForgottenIt() {
        CausalContext context =
                story.node("B").written(put("v", retry(put("milk")))).context();
        assertOwnersEndWith("v");

        for (int i = 0; i <= KeyState.RECENT_MAX; i++) {
            context = story.node("B").written(put("v" + i, context)).context();
        }

        assertOwnersEndWith("v" + KeyState.RECENT_MAX);
    }

    @Test
    void deletedPutDoesNotRefuseAPatch() {
        retry(put("milk"));
        story.node("B").written(delete("d"));
        assertOwnersEndWith();

        story.node("A").written(write(Spelled.MERGE_PATCH, "{\"tea\":1}", null));

        assertOwnersEndWith("{\"tea\":1}");
    }

    @Test
    void patchDoesNotReturnAfterAPutAndADelete() {
        retry(write(Spelled.MERGE_PATCH, "{\"milk\":1}", null));
        story.node("B").written(put("tea"));
        story.node("B").written(delete("d"));
        assertOwnersEndWith();

        story.node("A").written(write(Spelled.MERGE_PATCH, "{\"tea\":1}", null));

        assertOwnersEndWith("{\"tea\":1}");
    }

    @Test
    void patchStaysWhenTheNextPatchSetsAnotherField() {
        retry(write(Spelled.MERGE_PATCH, "{\"milk\":1}", null));
        story.node("B").written(write(Spelled.MERGE_PATCH, "{\"tea\":1}", null));

        assertOwnersEndWith("{\"milk\":1,\"tea\":1}");
    }

    @Test
    void deletedPutLeavesTheDisksOnceItsTombstoneIsOld() {
        story.shorten(new Lifetimes(40_000, 1_000, 1_000, 24));
        retry(put("milk"));
        story.node("B").written(delete("d"));
        assertOwnersEndWith();

        story.pass(120_000);

        assertThat(List.of("A", "B", "C"))
                .noneMatch(name -> story.node(name).stored().hasValues());
    }

    @Test
    void markOfAnImportDoesNotReturnBesideItsSiblings() {
        CausalContext ofMark = retry(write(MARKED, "marked", CausalContext.EMPTY));
        story.node("B").written(put("older", CausalContext.EMPTY));
        story.node("B").written(write(Spelled.WHOLE_OBJECT, "{\"value\":{\"tea\":1}}", ofMark));

        assertOwnersEndWith("older", "{\"tea\":1}");
    }

    @Test
    void repeatedImportKeepsItsOwnMark() {
        CausalContext ofMark = retry(write(MARKED, "marked", CausalContext.EMPTY));
        story.node("B").written(write(MARKED, "marked again", ofMark));

        assertOwnersEndWith("marked again");
    }

    /** Returns the context of the retry's acknowledgement. */
    private CausalContext retry(ClientWrite write) {
        story.node("A").holdDisk();
        assertThat(story.node("A").start(write)).isEmpty();
        story.hold("A", "B");
        story.hold("A", "C");
        story.hold("B", "A");
        story.node("A").releaseDisk();
        return story.node("B").written(write).context();
    }

    private void assertOwnersEndWith(String... values) {
        story.release();
        story.pass(5_000);

        assertThat(story.node("A").values()).containsExactlyInAnyOrder(values);
        assertThat(List.of("A", "B", "C"))
                .allSatisfy(name ->
                        assertThat(valuesOf(story.node(name).stored().at(0))).containsExactlyInAnyOrder(values));
    }

    private static ClientWrite write(String type, String body, @Nullable CausalContext context) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        return Spelled.write(KEY, type, bytes, "id", Optional.ofNullable(context), Condition.NONE);
    }
}
