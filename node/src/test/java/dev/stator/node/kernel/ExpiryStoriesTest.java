package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.KEY;
import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.on;
import static dev.stator.node.kernel.Story.put;
import static dev.stator.node.kernel.Story.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.DiskState;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.Renewal;
import dev.stator.node.version.Spelled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Versions that expire (PROTOCOL rule 21). They are written when the clocks read 1 s, and live for a minute. */
class ExpiryStoriesTest {
    private static final long TTL_MILLIS = 60_000;
    private static final long WRITE_MILLIS = 10_000; // Story passes this time after each write
    private static final Condition ABSENT = new Condition(Condition.Test.NONE_MATCH, List.of());

    private final Story story = Story.of(3, 2, 2, "a", "b", "c", "d");

    @ParameterizedTest
    @EnumSource(StoreSettings.ConflictResolution.class)
    void valueIsDeletedOnEveryNodeFromItsMoment(StoreSettings.ConflictResolution conflicts) {
        Story each = Story.of(conflicts, StoreSettings.Durability.FSYNC, "a", "b", "c", "d");
        each.node("a").written(expiring("milk"));
        KeyState stored = each.node("b").stored();

        each.pass(TTL_MILLIS - WRITE_MILLIS - 1);
        for (String name : List.of("a", "b", "c", "d")) {
            assertThat(valuesOf(seen(each, name))).as(name).containsExactly("milk");
        }

        each.pass(1);
        for (String name : List.of("a", "b", "c", "d")) {
            assertThat(seen(each, name).values()).as(name).isEmpty();
            assertThat(seen(each, name).live()).as(name).hasSize(1);
        }
        assertThat(each.node("b").stored()).as("nothing was written").isEqualTo(stored);
    }

    @ParameterizedTest
    @EnumSource(StoreSettings.ConflictResolution.class)
    void fillingDisksDeleteExpiredValuesOnAllOwners(StoreSettings.ConflictResolution conflicts) {
        Story each = Story.of(conflicts, StoreSettings.Durability.FSYNC, "a", "b", "c", "d");
        each.node("a").written(expiring("milk"));
        each.disk(DiskState.FULL, "a");
        each.disk(DiskState.FILLING, "b");
        each.pass(TTL_MILLIS - WRITE_MILLIS - 1);
        assertThat(valuesOf(each.node("a").stored())).containsExactly("milk");

        each.pass(Renewal.SETTLED_MILLIS + 10_000);

        assertThat(each.node("a").stored().values()).isEmpty();
        assertThat(each.node("a").stored().live()).hasSize(1);
        assertThat(List.of("b", "c"))
                .allMatch(name -> each.node(name).stored().equals(each.node("a").stored()));
    }

    @ParameterizedTest
    @EnumSource(StoreSettings.ConflictResolution.class)
    void deletionOfAnExpiredValueSparesThePutThatTheFullOwnerHasMissed(StoreSettings.ConflictResolution conflicts) {
        Story each = Story.of(conflicts, StoreSettings.Durability.FSYNC, "a", "b", "c", "d");
        each.node("a").written(expiring("milk"));
        each.disk(DiskState.FULL, "a");
        each.node("b").written(put("more milk"));

        each.pass(2 * TTL_MILLIS);

        assertThat(each.node("a").stored().values()).isEmpty();
        assertThat(valuesOf(each.node("b").stored())).containsExactly("more milk");
        assertThat(each.node("a").values()).containsExactly("more milk");
    }

    @Test
    void fullNodeDeletesNothingByAClockThatIsOffOrUnchecked() {
        story.node("a").written(expiring("milk"));
        story.disk(DiskState.FULL, "a", "b");
        story.node("a").findsItsClockWrong();
        story.node("b").cannotReach("a", "c");

        story.pass(3 * TTL_MILLIS);

        assertThat(List.of("a", "b", "c"))
                .allMatch(name -> !story.node(name).stored().values().isEmpty());
    }

    @Test
    void wrongClockShiftsTheMomentAndNothingElse() {
        story.node("a").written(expiring("milk"));
        story.node("c").setClock(30_000);

        story.pass(TTL_MILLIS - WRITE_MILLIS - 30_000);

        assertThat(seen(story, "c").values()).isEmpty();
        assertThat(valuesOf(seen(story, "a"))).containsExactly("milk");
        assertThat(leaf("c")).isEqualTo(leaf("a"));
        assertThat(story.node("c").write(on(ABSENT, put("tea")))).isInstanceOf(WriteOutcome.Written.class);
        assertThat(valuesOf(seen(story, "a"))).containsExactly("tea");
    }

    @Test
    void retryIsTheSameWriteAndDoesNotLiveLonger() {
        story.node("a").written(expiring("milk"));
        KeyState stored = story.node("a").stored();

        story.node("b").written(expiring("milk"));
        assertThat(story.node("a").stored()).isEqualTo(stored);

        story.pass(TTL_MILLIS);
        assertThat(story.node("b").written(expiring("milk")).siblings()).isZero();
        assertThat(seen(story, "a").values()).isEmpty();
    }

    @Test
    void conditionDoesNotSeeAnExpiredValue() {
        story.node("a").written(expiring("milk"));
        assertThat(story.node("b").write(on(ABSENT, put("tea")))).isInstanceOf(WriteOutcome.ConditionFailed.class);

        story.pass(TTL_MILLIS);

        Condition present = new Condition(Condition.Test.MATCH, List.of());
        assertThat(story.node("b").write(on(present, put("tea")))).isInstanceOf(WriteOutcome.ConditionFailed.class);
        assertThat(story.node("b").write(on(ABSENT, put("tea")))).isInstanceOf(WriteOutcome.Written.class);
        assertThat(valuesOf(seen(story, "c"))).containsExactly("tea");
    }

    @Test
    void expiredVersionsMakeWayForAPutAtTheLimit() {
        for (String value : List.of("1", "2", "3")) { // as many as a Story allows
            story.node("a").written(beside(value));
        }
        assertThat(story.node("a").write(beside("4"))).isInstanceOf(WriteOutcome.TooManySiblings.class);

        story.pass(TTL_MILLIS - 4 * WRITE_MILLIS); // the first one expires
        assertThat(story.node("a").start(beside("5"))).singleElement().isInstanceOf(WriteOutcome.Written.class);

        assertThat(valuesOf(seen(story, "b"))).containsExactlyInAnyOrder("2", "3", "5");
        assertThat(story.node("b").stored().live()).hasSize(3);
        story.pass(TTL_MILLIS);
        story.node("a").written(beside("6"));
        assertThat(valuesOf(seen(story, "b"))).containsExactly("6");
    }

    /** Other nodes still show the versions. */
    @Test
    void nodeWithAWrongClockReplacesNothingThatHasExpired() {
        List.of("1", "2", "3").forEach(value -> story.node("a").written(beside(value)));
        story.node("a").setClock(2 * TTL_MILLIS);
        story.node("a").findsItsClockWrong();

        assertThat(story.node("a").write(beside("4"))).isInstanceOf(WriteOutcome.TooManySiblings.class);

        assertThat(valuesOf(seen(story, "b"))).hasSize(3);
    }

    /** By the clock of another node the value may still be there. */
    @Test
    void deleteOfAnExpiredValueIsWritten() {
        story.node("a").written(expiring("milk"));
        story.node("c").setClock(2 * TTL_MILLIS);

        story.node("c").written(delete("gone"));

        assertThat(seen(story, "a").values()).isEmpty();
    }

    @Test
    void hintKeepsTheMoment() {
        story.node("a").cannotReach("b", "c");
        story.node("d").cannotReach("b", "c");

        story.node("a").written(expiring("milk"));

        assertThat(story.node("d").hint().live())
                .extracting(version -> version.sibling().expires())
                .containsExactly(1_000 + TTL_MILLIS);
    }

    private static ClientWrite expiring(String value) {
        return expiring(value, Optional.empty());
    }

    private static ClientWrite beside(String value) {
        return expiring(value, Optional.of(CausalContext.EMPTY));
    }

    private static ClientWrite expiring(String value, Optional<CausalContext> context) {
        return Spelled.write(
                KEY,
                Spelled.withTtl("text/plain", TTL_MILLIS),
                value.getBytes(StandardCharsets.UTF_8),
                "id-" + value,
                context,
                Condition.NONE);
    }

    /** Reads without letting time pass. */
    private static KeyState seen(Story story, String name) {
        return ((ReadOutcome.Answer) story.node(name).startGet(KEY).get(0)).state();
    }

    private LeafSum leaf(String name) {
        return LeafSum.of(KEY, story.node(name).disk.record(Table.RECORDS, KEY));
    }
}
