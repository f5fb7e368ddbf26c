package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.StoreSettings.ConflictResolution;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A write whose client has given up is not decided, wherever it has waited (PROTOCOL rule 8). */
class AbandonedStoriesTest {
    private static final WriteOutcome LATE = new WriteOutcome.Rejected(WriteOutcome.Why.LATE, 0, 2);

    private Story story = Story.of(3, 2, 2, "a", "b", "c", "d");

    @ParameterizedTest
    @EnumSource
    void putThatWaitedForItsKeyDoesNotReplaceALaterOne(ConflictResolution conflicts) {
        story = Story.of(conflicts, StoreSettings.Durability.FSYNC, "a", "b", "c");
        story.node("a").readsWait = true;
        Client client = new Client("a", put("old"));

        giveUpAndWriteOn(client);
        story.node("a").releaseDisk();

        assertOnlyTheLaterValue(client);
    }

    @Test
    void deleteThatWaitedForOtherOwnersDoesNotDeleteALaterPut() {
        story.hold("a", "b");
        story.hold("a", "c");
        Client client = new Client("a", delete("old"));

        giveUpAndWriteOn(client);
        story.release();

        assertOnlyTheLaterValue(client);
    }

    @ParameterizedTest
    @EnumSource
    void forwardedPutIsDroppedWithinItsTimeToStart(ConflictResolution conflicts) {
        story = Story.of(conflicts, StoreSettings.Durability.FSYNC, "a", "b", "c", "d");
        story.node("a").readsWait = true;
        Client client = new Client("d", put("old"));

        giveUpAndWriteOn(client);
        story.node("a").releaseDisk();

        assertOnlyTheLaterValue(client);
    }

    @Test
    void nextOwnerGetsNoWriteWhoseClientHasGivenUp() {
        story.hold("d", "a");
        Client client = new Client("d", put("old"));

        giveUpAndWriteOn(client);
        story.pass(5_000);

        assertThat(story.node("b").values()).containsExactly("later");
        assertThat(client.outcomes).singleElement().isInstanceOf(WriteOutcome.Indeterminate.class);
    }

    @Test
    void quickWriteCostsNoCheck() {
        Client client = new Client("d", put("milk"));

        assertThat(client.outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        assertThat(client.checks).isZero();
    }

    @Test
    void slowWriteOfAWaitingClientIsDoneThoughChecksAreSlowToo() {
        story.onTheWay(message -> message instanceof Request.Forward forward ? waited(forward) : message);
        story.hold(Request.Forward.class);
        Client client = new Client("d", put("milk"));
        client.checkMillis = 150;

        story.release();
        story.pass(400);

        assertThat(client.outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        assertThat(client.checks).isEqualTo(2);
    }

    @Test
    void slowWriteFromANodeOfAnOlderReleaseIsDone() {
        story.onTheWay(message -> message instanceof Reply.Same same
                ? new Reply.Refused(same.id(), Reply.Reason.UNKNOWN_REQUEST, 0)
                : message instanceof Request.Forward forward ? waited(forward) : message);

        assertThat(story.node("d").written(put("milk")).hinted()).isZero();
        assertThat(story.counted(Telemetry.Counter.WRITE_ABANDONED)).isZero();
    }

    private static Request waited(Request.Forward forward) {
        return Objects.requireNonNull(forward.aged(200));
    }

    private void giveUpAndWriteOn(Client client) {
        story.pass(50);
        client.hasGivenUp = true;
        List<WriteOutcome> later = story.node("b").start(put("later"));
        story.pass(60);
        assertThat(later).singleElement().isInstanceOf(WriteOutcome.Written.class);
    }

    private void assertOnlyTheLaterValue(Client client) {
        story.pass(1);
        assertThat(client.outcomes).containsExactly(LATE);
        assertThat(story.node("a").values()).containsExactly("later");
    }

    /** Sends one write. Its node sees that it has given up only by a check. */
    private final class Client implements Requester {
        final List<WriteOutcome> outcomes = new ArrayList<>();
        boolean hasGivenUp;
        long checkMillis;
        int checks;
        private final Story.Node node;
        private Optional<Clock.Ticks> seen;

        Client(String at, ClientWrite write) {
            node = story.node(at);
            seen = Optional.of(node.monotonic());
            node.start(write, this, outcomes::add);
        }

        @Override
        public OptionalLong unseenMillis() {
            return seen.isEmpty()
                    ? OptionalLong.empty()
                    : OptionalLong.of(seen.get().millisUntil(node.monotonic()));
        }

        @Override
        public void check(Runnable then) {
            checks++;
            seen = hasGivenUp ? Optional.empty() : Optional.of(node.monotonic());
            node.after(checkMillis, then);
        }
    }
}
