package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Telemetry;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Bits of values flip in a buffer, behind the checksum of the frame (FAILURES 15). */
class DamagedOnTheWayTest {
    private final Story story = Story.of(3, 2, 2, "A", "B", "C", "D");
    private boolean isDone;

    /** Flips a bit in the value of the first message of this kind. */
    private void damageTheFirst(Class<? extends Message> kind) {
        story.onTheWay(message -> {
            if (isDone || !kind.isInstance(message)) {
                return message;
            }
            isDone = true;
            return damaged(message);
        });
    }

    private static Message damaged(Message message) {
        return switch (message) {
            case Reply.State answer -> new Reply.State(answer.id(), damaged(answer.state()));
            case Request.Forward forward ->
                new Request.Forward(
                        forward.id(),
                        forward.epoch(),
                        forward.timeoutMillis(),
                        forward.startByMillis(),
                        forward.askFirst(),
                        forward.last(),
                        forward.asFallback(),
                        damaged(forward.write()));
            case Request.Write write ->
                new Request.Write(
                        write.id(),
                        write.fence(),
                        write.key(),
                        write.timeoutMillis(),
                        damaged(write.state()),
                        write.isSynced());
            default -> throw new AssertionError("no value in " + message);
        };
    }

    static KeyState damaged(KeyState state) {
        Version first = state.live().get(0);
        Sibling was = first.sibling();
        Sibling is = new Sibling(
                was.kind(),
                was.identity(),
                was.time(),
                was.type(),
                was.contentHash(),
                was.size(),
                damaged(was.bytes()));
        return new KeyState(state.known(), List.of(new Version(first.dot(), is)), state.recent());
    }

    private static ClientWrite damaged(ClientWrite write) {
        return new ClientWrite(
                write.key(),
                write.operation(),
                write.ttlMillis(),
                damaged(write.bytes()),
                write.contentHash(),
                write.identity(),
                write.context(),
                write.condition(),
                write.takenIn());
    }

    private static byte[] damaged(byte[] content) {
        byte[] other = content.clone();
        other[0] ^= 1;
        return other;
    }

    @Test
    void damagedAnswerIsNoAnswer() {
        story.node("A").written(put("milk"));
        damageTheFirst(Reply.State.class);

        assertThat(story.node("D").values()).containsExactly("milk");
        assertThat(isDone).isTrue();
        assertThat(story.counted(Telemetry.Counter.CORRUPT)).isEqualTo(1);
    }

    @Test
    void damagedForwardGoesToTheNextOwner() {
        damageTheFirst(Request.Forward.class);

        assertThat(story.node("D").write(put("milk"))).isInstanceOf(WriteOutcome.Written.class);

        assertThat(isDone).isTrue();
        for (String owner : List.of("A", "B", "C")) {
            assertThat(Story.valuesOf(story.node(owner).stored())).containsExactly("milk");
        }
    }

    /** Otherwise the sender would hear first that nothing was done, and then that the write was done. */
    @Test
    void secondCopyOfADamagedForwardIsIgnored() {
        List<Reply> replies = new ArrayList<>();
        Request.Forward forward =
                new Request.Forward(new RequestId(7), 1, 5_000, 300, false, false, false, put("milk"));

        story.node("A").serve(damaged(forward), replies);
        story.node("A").serve(forward, replies);
        story.pass(10_000);

        assertThat(replies).containsExactly(new Reply.NotMe(forward.id(), Reply.Reason.DAMAGED, 1));
        assertThat(story.node("A").stored().isAbsent()).isTrue();
    }

    @Test
    void damagedCopyIsNotKept() {
        damageTheFirst(Request.Write.class);

        story.node("A").written(put("milk"));

        assertThat(story.counted(Telemetry.Counter.CORRUPT)).isEqualTo(1);
        for (String node : List.of("A", "B", "C")) {
            assertThat(story.node(node).stored().isIntact()).isTrue();
        }
        assertThat(story.node("D").values()).containsExactly("milk");
    }
}
