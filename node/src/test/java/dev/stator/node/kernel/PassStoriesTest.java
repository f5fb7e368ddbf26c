package dev.stator.node.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Condition;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.port.Telemetry;
import dev.stator.node.version.Mark;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The background pass over many records (PROTOCOL §5). It pauses for a minute between two passes. */
class PassStoriesTest {
    private static final List<String> OWNERS = List.of("a", "b", "c");
    private static final String LASTING = "text/plain";
    private static final String EXPIRING = Spelled.withTtl(LASTING, 1_000);
    private static final String NOTE = "antientropy.pass.0";
    private static final byte[] LARGE = new byte[512 << 10];
    private static final Mark AGREED = new Mark.OldTombstones(1, 5);

    private final Story story = Story.of(3, 2, 2, "a", "b", "c");
    private final Story.Node a = story.node("a");

    PassStoriesTest() {
        story.shorten(new Lifetimes(120_000, 3_600_000, 3_600_000, 24));
        story.compareTrees();
        OWNERS.forEach(owner -> story.node(owner).adopt(5));
    }

    @Test
    void passGoesOnAtItsPlaceAfterARestart() {
        put(200, LASTING, LARGE);
        story.pass(80_000);

        a.restart();
        story.pass(1_500);
        assertThat(a.passProgress().share()).isBetween(0.5, 0.8);

        story.pass(45_000);
        assertThat(a.passProgress().share()).isOne();
        assertThat(a.passProgress().lastMillis()).isBetween(95_000L, 105_000L);
    }

    @Test
    void nodeWithLittleDataNotesNoPlace() {
        put(20, LASTING, LARGE);

        story.pass(600_000);

        assertThat(a.passProgress().lastMillis()).isPositive();
        assertThat(a.disk.note(NOTE)).isEmpty();
    }

    @Test
    void nodeInQuarantineLeavesItsPlaceAsItIs() {
        put(200, LASTING, LARGE);
        story.pass(40_000);
        byte[] place = a.disk.note(NOTE).orElseThrow();

        a.restartWithoutRing();
        story.pass(200_000);

        assertThat(a.disk.note(NOTE)).containsSame(place);
    }

    @Test
    void manyExpiredKeysAreAgreedOnInOnePassAndPurgedInTheNext() {
        put(10_000, EXPIRING, new byte[1]);
        restartAllWhenOld();

        story.pass(12_000);
        assertThat(marks(a)).containsOnly(AGREED);

        OWNERS.forEach(owner -> story.node(owner).seeDrained(7));
        story.pass(63_000);
        assertThat(story.counted(Telemetry.Counter.PURGED)).isEqualTo(30_000);
    }

    @Test
    void hurriedPassesReadOnlyMetadataBetweenThoseThatCheckAllValues() {
        story.shorten(new Lifetimes(1_200_000, 3_600_000, 3_600_000, 24));
        put(3_000, EXPIRING, new byte[1]);
        restartAllWhenOld();
        story.pass(12_000);
        assertThat(a.metadataPages)
                .as("in the first pass, to answer the other owners")
                .isPositive();
        a.metadataPages = 0;

        a.seeDrained(7);
        story.pass(63_000);

        assertThat(story.counted(Telemetry.Counter.PURGED)).isEqualTo(3_000);
        assertThat(a.metadataPages).isPositive();
    }

    @Test
    void hurriedPassReadsAllValuesIfNoneHasForATenthOfTheLifetime() {
        put(3_000, EXPIRING, new byte[1]);
        restartAllWhenOld();
        story.pass(100_000);
        a.metadataPages = 0;

        a.seeDrained(7);
        story.pass(70_000);

        assertThat(story.counted(Telemetry.Counter.PURGED)).isEqualTo(3_000);
        assertThat(a.metadataPages).isZero();
    }

    @Test
    void firstPassAfterAStartReadsAllValuesThoughItIsHurried() {
        put(3_000, EXPIRING, new byte[1]);
        story.hold(MerkleRequest.CompareTombstones.class);
        restartAllWhenOld();

        story.pass(20_000);

        assertThat(a.passProgress().lastMillis()).isPositive();
        assertThat(a.metadataPages).isZero();
    }

    @Test
    @Tag("ci")
    void passWaitsWhileItsBatchesFillTheirMemory() {
        put(16_000, EXPIRING, new byte[1], "x".repeat(1_000));
        restartAllWhenOld();

        story.pass(5_000);
        assertThat(a.passProgress().share()).isBetween(0.5, 0.99);

        story.pass(17_000);
        assertThat(marks(a)).containsOnly(AGREED);
    }

    @Test
    void silentOwnerNeitherHurriesNorStopsThePass() {
        put(10_000, EXPIRING, new byte[1]);
        restartAllWhenOld();
        story.hold(MerkleRequest.CompareTombstones.class);

        story.pass(40_000);

        assertThat(a.passProgress().lastMillis()).isBetween(8_000L, 20_000L);
    }

    @Test
    void slowDiskAnswersAboutManyTombstonesInTime() {
        put(256, EXPIRING, new byte[1]);
        restartAllWhenOld();
        story.node("c").readMillis = 25;

        story.pass(20_000);

        assertThat(marks(a)).containsOnly(AGREED);
    }

    @Test
    void diskTooSlowForAllKeysAnswersAboutSome() {
        put(30, EXPIRING, new byte[1]);
        restartAllWhenOld();
        story.node("c").readMillis = 400;

        story.pass(20_000);

        assertThat(marks(a)).contains(AGREED, Mark.OldTombstones.NOT_AGREED);
    }

    private void put(int keys, String type, byte[] value) {
        put(keys, type, value, "k");
    }

    private void put(int keys, String type, byte[] value, String prefix) {
        for (int i = 0; i < keys; i++) {
            a.start(Spelled.write(Key.of(prefix + i), type, value, "w", Optional.empty(), Condition.NONE));
        }
    }

    /** The first pass of each owner begins a second later, and finds all expired values old. */
    private void restartAllWhenOld() {
        for (String owner : OWNERS) {
            story.node(owner).setClock(60_000);
            story.node(owner).restart();
            story.node(owner).adopt(5);
        }
    }

    private static Set<Mark> marks(Story.Node node) {
        return node.disk.scan(Table.RECORDS, Span.ALL, null, new Storage.PageLimit(1 << 20, 1 << 30)).entries().stream()
                .map(entry -> ((Storage.Lookup.Found) entry.record()).record().mark())
                .collect(Collectors.toSet());
    }
}
