package dev.stator.node.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A backup lists all keys with the values that have changed, while owners agree, differ and fail. */
class ChangedKeysStoriesTest {
    private final Story story = Story.of(3, 2, 2, "1", "2", "3", "4");
    private final List<KeysRequest> sent = new ArrayList<>();
    private KeysQuery changes;

    @BeforeEach
    void writeBeforeTheLastBackup() {
        story.node("1").written(put("milk", "old"));
        story.node("1").written(put("tea", "old"));
        story.pass(100);
        long since = story.node("1").wall().millis();
        changes = new KeysQuery(
                Optional.empty(), KeysQuery.Place.FIRST, 1_000, true, KeysQuery.Segment.WHOLE, true, since);
        story.onTheWay(message -> {
            if (message instanceof KeysRequest request) {
                sent.add(request);
            }
            return message;
        });
    }

    @Test
    void oneOwnerScansForOwnersWithEqualLeaves() {
        story.node("1").written(put("milk", "new"));

        assertThat(listedBy("1")).containsExactlyInAnyOrder("milk [new]", "tea");
        assertThat(sent).isEmpty();
        assertThat(listedBy("4")).containsExactlyInAnyOrder("milk [new]", "tea");
        assertThat(sent).hasSize(1);
    }

    @Test
    void writesThatTheScanningOwnerHasMissedAreListed() {
        story.hold("1", "3");
        story.node("1").written(put("bread", "new"));
        story.node("1").written(ClientWrite.delete(Key.of("tea"), "delete", Optional.empty(), Condition.NONE));
        story.loseHeldAndRelease();

        assertThat(listedBy("3")).containsExactlyInAnyOrder("bread [new]", "milk");
        assertThat(sent).as("questions to the other owners").isNotEmpty();
    }

    @Test
    void allOwnersScanIfOneDoesNotSendItsLeaves() {
        story.hold(MerkleRequest.CompareLeaves.class);

        assertThat(listedBy("1")).containsExactlyInAnyOrder("milk", "tea");
        assertThat(sent).hasSize(2);
    }

    @Test
    void otherOwnersScanForOneThatCannotReadItsRecord() {
        story.node("1").written(put("milk", "new"));
        story.node("1").unreadable.addAll(List.of(Key.of("milk"), Key.of("tea")));

        assertThat(listedBy("1")).containsExactlyInAnyOrder("milk [new]", "tea");
    }

    @Test
    void oneOwnerIsNoQuorum() {
        for (String other : List.of("2", "3")) {
            story.node("1").cannotReach(other);
            story.hold("1", other);
        }

        assertThat(story.node("1").list(changes)).isEqualTo(new ReadOutcome.QuorumNotMet(1, 2));
    }

    @Test
    void ownerOfAnOlderReleaseIsAskedForAllValues() {
        Set<RequestId> unknown = new HashSet<>();
        story.onTheWay(message -> {
            if (message instanceof KeysRequest request && request.valuesSince() > 0) {
                unknown.add(request.id());
            }
            return message instanceof Reply.Keys keys && unknown.contains(keys.id())
                    ? new Reply.Refused(keys.id(), Reply.Reason.UNKNOWN_REQUEST, 0)
                    : message;
        });

        assertThat(listedBy("4")).containsExactlyInAnyOrder("milk [old]", "tea [old]");
    }

    private List<String> listedBy(String node) {
        story.compareTrees(); // not earlier, or anti-entropy would repair what owners have missed
        return ((KeysOutcome.Page) story.node(node).list(changes))
                .keys().stream()
                        .map(key -> key.key() + (key.state().isWhole() ? " " + Story.valuesOf(key.state()) : ""))
                        .toList();
    }

    private static ClientWrite put(String key, String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return Spelled.write(Key.of(key), "text/plain", bytes, key + value, Optional.empty(), Condition.NONE);
    }
}
