package dev.stator.node.rollback;

import static dev.stator.node.rollback.PeerGate.Verdict.DROP;
import static dev.stator.node.rollback.PeerGate.Verdict.HOLD;
import static dev.stator.node.rollback.PeerGate.Verdict.PASS;
import static dev.stator.node.rollback.PeerGate.Verdict.REFUSE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.Story;
import dev.stator.node.message.Fence;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Ports;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.LeafSum;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests what nodes do with messages about data before peers have compared, and while this node is quarantined (PROTOCOL
 * rule 20).
 */
class PeerGateTest {
    private static final DiskId OTHER = new DiskId(0, 2);
    private static final Fence FENCE = new Fence(1, 1);
    private static final Request.Read READ = new Request.Read(new RequestId(1), FENCE, Story.KEY, 5_000, 0);
    private static final Request.Write WRITE =
            new Request.Write(new RequestId(2), FENCE, Story.KEY, 5_000, KeyState.EMPTY);
    private static final Request.Forward FORWARD =
            new Request.Forward(new RequestId(3), 1, 5_000, 400, false, false, false, Story.put("milk"));
    private static final Reply KEPT = new Reply.Kept(new RequestId(4));
    private static final MerkleRequest ROOT = new MerkleRequest.CompareLeaves(new RequestId(5), FENCE, 0, LeafSum.ZERO);

    private final Story story = Story.of(1, 1, 1, "a", "b");
    private final Set<DiskId> compared = new HashSet<>();
    private final List<DiskId> met = new ArrayList<>();
    private final List<Message> heard = new ArrayList<>();
    private final List<Message> sent = new ArrayList<>();
    private final PeerGate peerGate =
            new PeerGate(portsThatKeep(sent), compared::contains, met::add, (from, message) -> heard.add(message));

    private Ports portsThatKeep(List<Message> messages) {
        Ports ports = story.node("a").ports();
        return new Ports(
                ports.clock(),
                ports.timers(),
                (to, message) -> messages.add(message),
                ports.storage(),
                ports.randomness(),
                ports.telemetry(),
                ports.values(),
                ports.siblings(),
                ports.copies(),
                ports.pace());
    }

    /** The fates of a message from a peer that has compared, from one that has not, and in quarantine. */
    private record Row(
            Message message, PeerGate.Verdict compared, PeerGate.Verdict stranger, PeerGate.Verdict quarantine) {}

    @Test
    void fateOfReceivedMessages() {
        List<Row> rows = List.of(
                new Row(READ, PASS, HOLD, REFUSE),
                new Row(WRITE, PASS, HOLD, REFUSE),
                new Row(FORWARD, PASS, HOLD, DROP),
                new Row(KEPT, PASS, HOLD, DROP),
                new Row(ROOT, PASS, REFUSE, REFUSE));

        for (Row row : rows) {
            assertThat(PeerGate.ofReceived(row.message(), false, true)).isEqualTo(row.compared());
            assertThat(PeerGate.ofReceived(row.message(), false, false)).isEqualTo(row.stranger());
            assertThat(PeerGate.ofReceived(row.message(), true, true)).isEqualTo(row.quarantine());
            assertThat(PeerGate.ofReceived(row.message(), true, false)).isEqualTo(row.quarantine());
        }
    }

    @Test
    void fateOfSentMessages() {
        assertThat(PeerGate.ofSent(false, true)).isEqualTo(PASS);
        assertThat(PeerGate.ofSent(false, false)).isEqualTo(HOLD);
        assertThat(PeerGate.ofSent(true, true)).isEqualTo(DROP);
        assertThat(PeerGate.ofSent(true, false)).isEqualTo(DROP);
    }

    /** The write was carried out when it first came, so NOT_ME would tell the user wrongly that nothing was done. */
    @Test
    void nodeInQuarantineDoesNotAnswerForwardedWrites() {
        compared.add(OTHER);
        peerGate.receive(OTHER, FORWARD, false, 1);
        assertThat(heard).containsExactly(FORWARD);

        peerGate.receive(OTHER, FORWARD, true, 1);

        assertThat(heard).containsExactly(FORWARD);
        assertThat(sent).isEmpty();
    }

    @Test
    void nodeInQuarantineRefusesRequestsAndSendsNothing() {
        compared.add(OTHER);

        peerGate.receive(OTHER, WRITE, true, 7);
        peerGate.receive(OTHER, ROOT, true, 7);
        peerGate.send(OTHER, KEPT, true);

        assertThat(sent)
                .containsExactly(
                        new Reply.Refused(WRITE.id(), Reply.Reason.NOT_READY, 7),
                        new Reply.Refused(ROOT.id(), Reply.Reason.NOT_READY, 7));
        assertThat(heard).isEmpty();
        assertThat(met).isEmpty();
    }

    @Test
    void messagesWaitUntilThePeerHasCompared() {
        peerGate.receive(OTHER, READ, false, 1);
        peerGate.send(OTHER, WRITE, false);
        assertThat(met).containsExactly(OTHER, OTHER);
        assertThat(heard).isEmpty();
        assertThat(sent).isEmpty();

        peerGate.review(OTHER);
        assertThat(heard).isEmpty();
        compared.add(OTHER);
        peerGate.review(OTHER);

        assertThat(heard).containsExactly(READ);
        assertThat(sent).containsExactly(WRITE);
    }

    @Test
    void waitingForwardLosesTime() {
        peerGate.receive(OTHER, FORWARD, false, 1);
        story.pass(300);
        peerGate.receive(OTHER, FORWARD, false, 1);
        story.pass(150); // the first one is now later than its start-by
        compared.add(OTHER);
        peerGate.review(OTHER);

        assertThat(heard).hasSize(1);
        Request.Forward late = (Request.Forward) heard.get(0);
        assertThat(late.timeoutMillis()).isEqualTo(4_850);
        assertThat(late.startByMillis()).isEqualTo(250);
    }

    @Test
    void messageIsDroppedAfterASecond() {
        peerGate.receive(OTHER, READ, false, 1);
        story.pass(Message.HELD_MILLIS_MAX + 1);
        compared.add(OTHER);
        peerGate.review(OTHER);

        assertThat(heard).isEmpty();
    }

    @Test
    void waitingMessagesAreLimitedInNumber() {
        for (int i = 0; i < 1_500; i++) {
            peerGate.receive(OTHER, READ, false, 1);
        }
        compared.add(OTHER);
        peerGate.review(OTHER);

        assertThat(heard).hasSize(1024);
    }

    @Test
    void waitingMessagesAreLimitedInBytes() {
        Request.Forward large = new Request.Forward(
                new RequestId(3), 1, 5_000, 400, false, false, false, Story.put("x".repeat(8 << 20)));
        for (int i = 0; i < 10; i++) {
            peerGate.receive(OTHER, large, false, 1);
        }
        compared.add(OTHER);
        peerGate.review(OTHER);

        assertThat(heard).hasSize(4);
    }
}
