package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.KEY;
import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.put;
import static dev.stator.node.kernel.Story.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.Operation;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node A alone has the marked version of an import, which retries it and goes on at node B (PROTOCOL rule 12). */
class ImportStoriesTest {
    private static final Operation MARKED = new Operation.Put("text/plain;stator-import=incomplete");

    private final Story story = Story.of(3, 2, 2, "A", "B", "C");
    private CausalContext ofRetry = CausalContext.EMPTY;

    @BeforeEach
    void retryTheMarkedVersion() {
        ClientWrite marked = write(MARKED, "marked", CausalContext.EMPTY);
        story.hold("A", "B");
        story.hold("A", "C");
        story.hold("B", "A");
        assertThat(story.node("A").start(marked)).isEmpty();
        ofRetry = story.node("B").written(marked).context();
        story.node("B").written(put("older", CausalContext.EMPTY));
    }

    @Test
    void firstAttemptDoesNotReturnAfterTheImport() {
        story.node("B").written(put("newest", ofRetry));

        assertOwnersEndWith("older", "newest");
    }

    @Test
    void firstAttemptDoesNotReturnBesideAnObject() {
        story.node("B").written(write(new Operation.WholeObject(), "{\"value\":{\"tea\":1}}", ofRetry));

        assertOwnersEndWith("older", "{\"tea\":1}");
    }

    @Test
    void firstAttemptDoesNotReturnAfterADelete() {
        story.node("B").written(put("newest", ofRetry));
        story.node("B").written(delete("d", CausalContext.of(story.node("B").stored())));

        assertOwnersEndWith();
    }

    @Test
    void listDoesNotShowTheFirstAttemptBeforeItsOwnerIsRepaired() {
        story.node("B").written(put("newest", ofRetry));
        story.pass(10_000);
        story.loseHeldAndRelease();

        KeysOutcome listed = story.node("A").list(new KeysQuery(Optional.empty(), KeysQuery.Place.FIRST, 10, true));

        assertThat(valuesOf(story.node("A").stored())).containsExactly("marked");
        assertThat(((KeysOutcome.Page) listed).keys())
                .flatMap(key -> valuesOf(key.state()))
                .containsExactlyInAnyOrder("older", "newest");
    }

    @Test
    void interruptedImportKeepsItsMark() {
        assertOwnersEndWith("older", "marked");
    }

    @Test
    void repeatedImportKeepsItsOwnMark() {
        story.node("B").written(write(MARKED, "marked again", ofRetry));

        assertOwnersEndWith("older", "marked again");
    }

    private void assertOwnersEndWith(String... values) {
        story.release();
        story.pass(5_000);

        KeyState atA = story.node("A").stored();
        assertThat(valuesOf(atA)).containsExactlyInAnyOrder(values);
        assertThat(List.of(story.node("B").stored(), story.node("C").stored())).containsOnly(atA);
    }

    private static ClientWrite write(Operation operation, String body, CausalContext context) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        return ClientWrite.of(KEY, operation, 0, bytes, "id", Optional.of(context), Condition.NONE);
    }
}
