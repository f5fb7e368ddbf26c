package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Arc;
import dev.stator.node.message.Fence;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Change;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.MemoryTables;
import dev.stator.node.port.Table;
import dev.stator.node.port.Telemetry;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a repair costs among many keys (PROTOCOL §5). */
class LargeRepairStoriesTest {
    private static final int KEYS = 12_000;
    private static final int MISSED = 20;

    private final Story story = Story.of(3, 2, 2, "a", "b", "c");
    private final Set<RequestId> questionsForParts = new HashSet<>();
    private int keysListed;

    @Test
    void ownersListOnlyTheNeighboursOfKeysThatDiffer() {
        fill();
        story.onTheWay(this::counted);

        compare();

        assertEqualOwners();
        assertThat(story.counted(Telemetry.Counter.TREE_DIFFERENCE)).isGreaterThanOrEqualTo(MISSED);
        assertThat(keysListed).isLessThan(10 * MISSED);
    }

    @Test
    void ownerOfAnOlderReleaseIsComparedLeafByLeaf() {
        fill();
        story.onTheWay(message -> message instanceof Reply reply && questionsForParts.contains(reply.id())
                ? new Reply.Refused(reply.id(), Reply.Reason.UNKNOWN_REQUEST, 0)
                : counted(message));

        compare();

        assertEqualOwners();
        assertThat(keysListed).isGreaterThan(MISSED * KEYS / LeafId.PER_PARTITION / 2);
    }

    @Test
    void arcTooSmallToDivideOrOutsideOfItsLeafIsRefused() {
        Fence fence = new Fence(1, 1);
        List<Reply> replies = new ArrayList<>();

        story.node("a")
                .serve(
                        new MerkleRequest.CompareParts(new RequestId(1), fence, 0, new Arc(0, Arc.BITS_MAX), false),
                        replies);
        story.node("a")
                .serve(
                        new MerkleRequest.CompareKeys(
                                new RequestId(2),
                                fence,
                                0,
                                3,
                                Optional.of(Arc.of(0, 1)),
                                Optional.empty(),
                                List.of(),
                                true),
                        replies);
        story.run();

        assertThat(replies).hasSize(2).allMatch(Reply.Refused.class::isInstance);
    }

    /** Gives all owners the same keys, except that each of b and c lacks a few. */
    private void fill() {
        story.node("a").written(put("milk"));
        StoredRecord record = new StoredRecord(story.node("a").stored(), null);
        for (String name : List.of("a", "b", "c")) {
            MemoryTables disk = story.node(name).disk;
            Map<Integer, LeafSum> leaves = disk.leaves(0);
            for (int i = 0; i < KEYS; i++) {
                Key key = Key.of("k" + i);
                if (i >= MISSED || !name.equals(i % 2 == 0 ? "b" : "c")) {
                    disk.apply(List.of(new Change.Put(Table.RECORDS, key, record)));
                    leaves.merge(LeafId.of(key, 1).leaf(), LeafSum.of(key, record), LeafSum::plus);
                }
            }
            leaves.forEach((leaf, sum) -> disk.apply(List.of(new Change.PutLeaf(new LeafId(0, leaf), sum))));
            story.node(name).restart();
        }
    }

    private void compare() {
        story.compareTrees();
        story.pass(10_000);
    }

    private Message counted(Message message) {
        if (message instanceof MerkleRequest.CompareKeys question) {
            keysListed += question.keys().size();
        } else if (message instanceof MerkleRequest.CompareParts question) {
            questionsForParts.add(question.id());
        }
        return message;
    }

    private void assertEqualOwners() {
        for (String name : List.of("b", "c")) {
            assertThat(story.node(name).disk.all(Table.RECORDS)).as(name).hasSize(KEYS + 1);
            assertThat(story.node(name).disk.leaves(0))
                    .as(name)
                    .isEqualTo(story.node("a").disk.leaves(0));
        }
    }
}
