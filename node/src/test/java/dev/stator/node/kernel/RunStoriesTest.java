package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Fence;
import dev.stator.node.message.Message;
import dev.stator.node.message.PageRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Change;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.Table;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import dev.stator.ring.Placement.Phase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A partition with many keys moves from X to Y in runs, or Y refills it from 1 and 2 (PROTOCOL §3). */
class RunStoriesTest {
    private static final int KEYS = 6_000;
    private static final List<String> OLD = List.of("1", "2", "X");
    private static final KeyState STATE = stateAfter(KeyState.EMPTY, "old", 1);

    private final Story story = Story.of(3, 2, 2, "1", "2", "X", "Y");
    private final Story.Node joining = story.node("Y");
    private final Set<RequestId> requestsWithDigests = new HashSet<>();
    private int recordsSent;

    @Test
    void moveReadsNoKeyAlone() {
        OLD.forEach(this::fill);
        joining.readsFail = true;

        join(2);
        story.pass(2_000);

        assertCopyOf("X");
    }

    @Test
    void keysAreReadAloneIfTheScanFails() {
        OLD.forEach(this::fill);
        joining.scansFail = true;

        join(2);
        story.pass(2_000);
        assertThat(joining.disk.all(Table.RECORDS)).hasSize(KEYS);
        joining.scansFail = false; // the search for its hints needs one
        story.pass(10_000);

        assertCopyOf("X");
    }

    @Test
    void writeDuringTheScanOfARunStays() {
        story.node("X").written(put("old"));
        holdTheScanOfTheFirstRun();

        story.node("1").start(put("new", CausalContext.EMPTY));
        assertThat(Story.valuesOf(joining.stored())).contains("new");
        joining.releaseDisk();
        story.pass(2_000);

        assertThat(joining.isFilled()).isTrue();
        assertThat(Story.valuesOf(joining.stored())).containsExactlyInAnyOrder("old", "new");
        assertLeavesFitRecords();
    }

    @Test
    void runWritesNothingAfterItsMoveWasAborted() {
        OLD.forEach(this::fill);
        holdTheScanOfTheFirstRun();

        List.of("1", "2", "X", "Y").forEach(name -> story.node(name).see(story.ring(3, 3, OLD)));
        story.pass(3_000);
        joining.releaseDisk();
        story.pass(100);

        assertThat(joining.disk.all(Table.RECORDS)).isEmpty();
    }

    @Test
    void copyContinuesAfterACrashBetweenTwoRunsOfAPage() {
        OLD.forEach(this::fill);
        holdTheScanOfTheFirstRun();
        joining.releaseDisk(); // the next run waits for a timer
        assertThat(joining.disk.all(Table.RECORDS)).hasSize(Request.WriteRun.RECORDS_MAX);

        joining.restart();
        story.pass(20_000);

        assertCopyOf("X");
    }

    @Test
    void refillSendsEachValueOnce() {
        OLD.forEach(this::fill);
        story.onTheWay(this::counted);

        refill();

        assertCopyOf("1");
        assertThat(recordsSent).isBetween(KEYS, KEYS + KEYS / PageRequest.HELD_MAX);
    }

    @Test
    void secondSourceSendsWhatTheFirstLacksEvenIfTheirSumsAreEqual() {
        OLD.forEach(this::fill);
        KeyState knowsMore = new KeyState(
                STATE.known().union(stateAfter(KeyState.EMPTY, "replaced", 2).known()), STATE.live(), List.of());
        assertThat(LeafSum.of(key(1), knowsMore)).isEqualTo(LeafSum.of(key(1), STATE));
        store("2", key(1), knowsMore);
        store("2", key(2), stateAfter(STATE, "new", 1));
        store("2", key(KEYS), STATE);
        story.onTheWay(this::counted);

        refill();

        assertCopyOf("2");
        assertThat(recordsSent).isLessThan(KEYS + 20);
    }

    @Test
    void secondSourceSendsAllIfTheFirstHasLittle() {
        store("1", key(7), STATE);
        fill("2");

        refill();

        assertCopyOf("2");
    }

    @Test
    void secondSourceOfAnOlderReleaseSendsAll() {
        OLD.forEach(this::fill);
        store("2", key(2), stateAfter(STATE, "new", 1));
        story.onTheWay(message -> message instanceof Reply reply && requestsWithDigests.contains(reply.id())
                ? new Reply.Refused(reply.id(), Reply.Reason.UNKNOWN_REQUEST, 0)
                : counted(message));

        refill();

        assertCopyOf("2");
        assertThat(requestsWithDigests).hasSize(1);
    }

    @Test
    void runIsRefusedIfOneOfItsValuesIsDamaged() {
        List<Reply.KeyRecord> records = new ArrayList<>(List.of(
                new Reply.KeyRecord(key(1), STATE), new Reply.KeyRecord(key(2), DamagedOnTheWayTest.damaged(STATE))));
        records.sort((one, other) -> one.follows(other) ? 1 : -1);
        List<Reply> replies = new ArrayList<>();

        story.node("1").serve(new Request.WriteRun(new RequestId(1), new Fence(1, 1), 1_000, records), replies);
        story.run();

        assertThat(replies).containsExactly(new Reply.Refused(new RequestId(1), Reply.Reason.DAMAGED, 1));
    }

    private void join(long epoch) {
        for (String name : List.of("1", "2", "X", "Y")) {
            story.node(name).see(story.moving(epoch, (int) epoch, Phase.JOINT, OLD, "X", "Y"));
        }
    }

    private void refill() {
        story.remove("X");
        join(2);
        story.pass(2_000);
    }

    private void holdTheScanOfTheFirstRun() {
        story.hold(Reply.Page.class);
        join(2);
        story.pass(1_000);
        joining.scansWait = true;
        story.release();
        story.pass(10);
        assertThat(joining.disk.all(Table.RECORDS)).isEmpty();
    }

    private Message counted(Message message) {
        if (message instanceof Reply.Page page) {
            recordsSent += page.records().size();
        } else if (message instanceof PageRequest request && !request.held().isEmpty()) {
            requestsWithDigests.add(request.id());
        }
        return message;
    }

    private void fill(String name) {
        for (int i = 0; i < KEYS; i++) {
            store(name, key(i), STATE);
        }
    }

    private void store(String name, Key key, KeyState state) {
        story.node(name).disk.apply(List.of(new Change.Put(Table.RECORDS, key, new StoredRecord(state, null))));
    }

    private void assertCopyOf(String source) {
        assertThat(joining.isFilled()).isTrue();
        assertThat(joining.disk.all(Table.RECORDS))
                .isEqualTo(story.node(source).disk.all(Table.RECORDS));
        assertLeavesFitRecords();
    }

    private void assertLeavesFitRecords() {
        Map<Integer, LeafSum> sums = new TreeMap<>();
        joining.disk
                .all(Table.RECORDS)
                .forEach((key, record) -> sums.merge(LeafId.of(key, 1).leaf(), LeafSum.of(key, record), LeafSum::plus));
        assertThat(joining.disk.leaves(0)).isEqualTo(sums);
    }

    private static Key key(int number) {
        return Key.of("k" + number);
    }

    private static KeyState stateAfter(KeyState before, String writeId, long actor) {
        byte[] bytes = {1, 2, 3};
        long hash = WriteIdentity.hash(bytes);
        Sibling value =
                Spelled.value(Spelled.identity(writeId, Sibling.Kind.VALUE, hash, "t"), 1_000, "t", hash, bytes);
        return before.put(CausalContext.of(before), value, new Actor(7, actor)).state();
    }
}
