package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.KEY;
import static dev.stator.node.kernel.Story.put;
import static dev.stator.node.kernel.Story.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Request;
import dev.stator.node.version.CausalContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests read the metadata of a key where they need no value. No node has a cache, and D is no owner. */
class MetadataStoriesTest {
    private final Story story = Story.of(3, 2, 2, "A", "B", "C", "D");

    @BeforeEach
    void putFirst() {
        story.node("A").written(put("milk"));
        nodes().forEach(node -> node.recordReads = 0);
    }

    @Test
    void overwritesReadNoValue() {
        CausalContext context = story.node("B").written(put("tea")).context();
        story.node("C").written(put("jam", context));

        assertThat(recordReads()).isZero();
        assertThat(story.node("A").values()).containsExactly("jam");
    }

    @Test
    void putBesideASiblingKeepsItsBytes() {
        story.node("B").written(put("tea", CausalContext.EMPTY));

        for (String owner : List.of("A", "B", "C")) {
            assertThat(valuesOf(story.node(owner).stored())).containsExactlyInAnyOrder("milk", "tea");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"A", "D"})
    void getReadsOneValue(String coordinator) {
        assertThat(story.node(coordinator).values()).containsExactly("milk");

        assertThat(recordReads()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"A", "D"})
    void getFetchesTheValueThatTheFirstOwnerLacks(String coordinator) {
        story.hold("B", "A");
        story.node("B").written(put("tea"));
        story.loseHeldAndRelease();

        assertThat(story.node(coordinator).values()).containsExactly("tea");
    }

    @Test
    void metadataWithoutReadableBytesIsNoAnswer() {
        story.hold("B", "A");
        story.node("B").written(put("tea"));
        story.loseHeldAndRelease();
        story.hold(Request.Read.class);

        assertThat(story.node("A").get()).isInstanceOf(ReadOutcome.QuorumNotMet.class);
    }

    @Test
    void damagedMetadataIsWrittenAgainFromItsRecord() {
        story.node("B").damagedMetadata.add(KEY);
        story.hold("C", "A");
        story.hold("C", "B");

        assertThat(story.node("A").values()).containsExactly("milk");

        assertThat(story.node("B").damagedMetadata).isEmpty();
        assertThat(valuesOf(story.node("B").stored())).containsExactly("milk");
    }

    @Test
    void damagedValueIsReplacedByAnOverwrite() {
        damageValue(story.node("B"));

        story.node("B").written(put("tea"));

        assertThat(story.node("B").damaged).isEmpty();
        assertThat(valuesOf(story.node("B").stored())).containsExactly("tea");
    }

    @Test
    void damagedValueThatNoRequestReadsIsRepairedInTheBackground() {
        damageValue(story.node("B"));
        assertThat(story.node("A").values()).containsExactly("milk");

        story.pass(600_000);

        assertThat(story.node("B").damaged).isEmpty();
        assertThat(valuesOf(story.node("B").stored())).containsExactly("milk");
    }

    @Test
    void damagedValueThatAListMeetsIsRepairedAtOnce() {
        damageValue(story.node("B"));

        story.node("B").list(new KeysQuery(Optional.empty(), KeysQuery.Place.FIRST, 1_000, true));
        story.pass(100);

        assertThat(story.node("B").damaged).isEmpty();
    }

    @Test
    void ownerWithADamagedValueDoesNotCountForARepeatedWrite() {
        story.node("A").written(put("tea", "w1"));
        damageValue(story.node("B"));
        story.hold("C", "A");
        story.hold("C", "B");

        assertThat(story.node("A").written(put("tea", "w1")).owners()).isEqualTo(1);
    }

    @Test
    void valueThatIsDamagedAtTwoOwnersIsRepairedFromTheThird() {
        story.node("A").written(Story.put("tea"));
        damageValue(story.node("A"));
        damageValue(story.node("B"));

        story.node("A").get();
        story.node("B").get();

        assertThat(nodes()).allMatch(node -> node.damaged.isEmpty());
        assertThat(story.node("A").values()).containsExactly("tea");
    }

    @Test
    void valueThatIsDamagedAtBothOwnersThatHaveItIsNotReplacedByAnOlderOne() {
        story.node("A").written(Story.put("tea"));
        story.hold("A", "C");
        story.hold("A", "D");
        story.node("A").written(Story.put("jam"));
        story.loseHeldAndRelease();
        damageValue(story.node("A"));
        damageValue(story.node("B"));

        assertThat(story.node("A").get()).isNotInstanceOf(ReadOutcome.Answer.class);

        assertThat(story.node("A").damaged).contains(KEY);
    }

    private static void damageValue(Story.Node node) {
        node.keepsMetadataIntact = true;
        node.damaged.add(KEY);
    }

    private Stream<Story.Node> nodes() {
        return Stream.of("A", "B", "C", "D").map(story::node);
    }

    private int recordReads() {
        return nodes().mapToInt(node -> node.recordReads).sum();
    }
}
