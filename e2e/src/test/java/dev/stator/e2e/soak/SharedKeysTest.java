package dev.stator.e2e.soak;

import static dev.stator.e2e.soak.Finding.EXCUSED;
import static dev.stator.e2e.soak.Finding.LOST;
import static dev.stator.e2e.soak.Finding.RETURNED;
import static dev.stator.e2e.soak.Finding.WRONG_VALUE;
import static dev.stator.e2e.soak.Region.LINKED;
import static dev.stator.e2e.soak.Region.MAIN;
import static dev.stator.e2e.soak.Write.Outcome.ACKNOWLEDGED;
import static dev.stator.e2e.soak.Write.Outcome.HINTED;
import static dev.stator.e2e.soak.Write.Outcome.NOT_APPLIED;
import static dev.stator.e2e.soak.Write.Outcome.UNKNOWN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories of a shared cart and a shared value. A write takes 10 ms, and the next request follows after 1 s. */
class SharedKeysTest {
    private final SharedCart cart = new SharedCart(Family.SHARED_CART.key(0));
    private final SharedValue value = new SharedValue(Family.SHARED_VALUE.key(0));
    private long nowMillis;
    private long recoveredMillis;

    @TempDir
    private Path directory;

    @Test
    void cartHasTheAcknowledgedItemsOfAllClientsOfItsStore() {
        long tea = patch(MAIN, ACKNOWLEDGED);
        long jam = patch(MAIN, ACKNOWLEDGED);

        assertThat(cartShows(MAIN, tea, jam)).isEmpty();
        assertThat(cartShows(MAIN, jam)).containsExactly(LOST);
        assertThat(check(cart, reading(MAIN), List.of())).containsExactly(LOST);
    }

    @Test
    void cartHasAHintedItemOnceTheStoresHaveRecovered() {
        patch(MAIN, HINTED);

        assertThat(cartShows(MAIN)).isEmpty();
        recoverAfter(1);
        assertThat(cartShows(MAIN)).containsExactly(LOST);
    }

    @Test
    void cartHasAnItemOfTheOtherStoreOnceTheLinkIsInStepAfterItsLag() {
        patch(LINKED, ACKNOWLEDGED);
        recoverAfter(1);

        assertThat(cartShows(LINKED)).containsExactly(LOST);
        assertThat(cartShows(MAIN)).isEmpty();
        recoverAfter(10);
        assertThat(cartShows(MAIN)).containsExactly(LOST);
    }

    @Test
    void cartMayLackAnItemOnlyIfItsRemovalMayBeApplied() {
        long tea = patch(MAIN, ACKNOWLEDGED);
        patch(MAIN, NOT_APPLIED, tea);

        assertThat(cartShows(MAIN)).containsExactly(LOST);
        long unanswered = cart.begin(LINKED, Set.of(tea), nowMillis);
        assertThat(cartShows(MAIN, unanswered)).isEmpty();
        assertThat(cartShows(MAIN, tea)).isEmpty();
    }

    @Test
    void removedItemReturnsInNeitherStore() {
        long tea = patch(MAIN, ACKNOWLEDGED);
        long jam = patch(MAIN, ACKNOWLEDGED, tea);

        assertThat(cartShows(MAIN, tea, jam)).containsExactly(RETURNED);
        assertThat(cartShows(LINKED, tea)).isEmpty();
        recoverAfter(10);
        assertThat(cartShows(LINKED, tea, jam)).containsExactly(RETURNED);
        assertThat(cartShows(LINKED, jam)).isEmpty();
    }

    @Test
    void removalMayMissAnItemOfTheOtherStoreOnlyUntilTheLinkIsInStep() {
        long tea = patch(LINKED, ACKNOWLEDGED);
        long jam = patch(MAIN, ACKNOWLEDGED, tea);
        recoverAfter(10);

        assertThat(cartShows(MAIN, tea, jam)).containsExactly(EXCUSED);
        long ham = patch(MAIN, ACKNOWLEDGED, tea);
        assertThat(cartShows(MAIN, tea, jam, ham)).containsExactly(RETURNED);
    }

    @Test
    void removalMayMissAnUnknownPatchOnlyUntilThatIsSettled() {
        long tea = patch(MAIN, UNKNOWN);
        long jam = patch(MAIN, ACKNOWLEDGED, tea);
        recoverAfter(60);

        assertThat(cartShows(MAIN, tea, jam)).containsExactly(EXCUSED);
        long ham = patch(MAIN, HINTED, tea);
        recoverAfter(1);
        assertThat(cartShows(MAIN, tea, jam, ham)).containsExactly(RETURNED);
    }

    @Test
    void cartHasNothingThatNoAppliedPatchHasSet() {
        long refused = patch(MAIN, NOT_APPLIED);

        assertThat(cartShows(MAIN, refused)).containsExactly(WRONG_VALUE);
        assertThat(cartShows(MAIN, 7)).containsExactly(WRONG_VALUE);
        for (String json : List.of("{\"item-0\":1}", "{\"tea\":0}", "[]", "{")) {
            assertThat(check(cart, reading(MAIN), List.of(json.getBytes(UTF_8))))
                    .containsExactly(WRONG_VALUE);
        }
    }

    @Test
    void backupHasTheItemsFromBeforeItsStartAndNoneFromAfterItsEnd() {
        long tea = patch(MAIN, ACKNOWLEDGED);
        Reading backup = reading(MAIN).repeated(100_000, 101_000);
        nowMillis += 1_000;
        long jam = patch(MAIN, ACKNOWLEDGED, tea);

        assertThat(check(cart, backup, List.of(object(tea)))).isEmpty();
        assertThat(check(cart, backup, List.of(object(jam)))).containsExactly(LOST, WRONG_VALUE);
    }

    @Test
    void concurrentPutsAllStayUntilAPutMergesThem() {
        byte[] first = put(MAIN, ACKNOWLEDGED);
        byte[] second = put(MAIN, ACKNOWLEDGED);

        assertThat(valueShows(MAIN, first, second)).isEmpty();
        assertThat(valueShows(MAIN, second)).containsExactly(LOST);
        assertThat(valueShows(MAIN, put(MAIN, ACKNOWLEDGED, first, second))).isEmpty();
    }

    @Test
    void putThatHasReplacedAVersionThatItDidNotReadIsFoundInLaterValues() {
        put(LINKED, ACKNOWLEDGED);
        byte[] later = put(MAIN, ACKNOWLEDGED, put(MAIN, ACKNOWLEDGED));

        assertThat(valueShows(MAIN, later)).isEmpty();
        recoverAfter(10);
        assertThat(valueShows(MAIN, later)).containsExactly(LOST);
    }

    @Test
    void unknownPutMayReplaceAVersionButNotVanishWithIt() {
        byte[] first = put(MAIN, ACKNOWLEDGED);
        byte[] unknown = put(MAIN, UNKNOWN, first);

        assertThat(valueShows(MAIN, first)).isEmpty();
        assertThat(valueShows(MAIN, unknown)).isEmpty();
        assertThat(valueShows(MAIN)).containsExactly(LOST);
    }

    @Test
    void mergedVersionDoesNotReturnEvenIfItCameFromTheOtherStore() {
        byte[] first = put(LINKED, ACKNOWLEDGED);
        byte[] second = put(MAIN, ACKNOWLEDGED, first);

        assertThat(valueShows(MAIN, first, second)).containsExactly(RETURNED);
    }

    @Test
    void valueHasOnlyTheBytesOfAppliedPuts() {
        byte[] refused = put(MAIN, NOT_APPLIED);
        byte[] changed = put(MAIN, UNKNOWN);
        changed[changed.length - 1]++;

        assertThat(valueShows(MAIN, refused)).containsExactly(WRONG_VALUE);
        assertThat(valueShows(MAIN, changed)).containsExactly(WRONG_VALUE);
        assertThat(valueShows(MAIN, new byte[3])).containsExactly(WRONG_VALUE);
    }

    private long patch(Region region, Write.Outcome outcome, Long... removed) {
        long item = cart.begin(region, Set.of(removed), nowMillis);
        Knowledge.Witnesses witnesses = outcome == HINTED ? Knowledge.Witnesses.ONE_OWNER : Knowledge.Witnesses.QUORUM;
        answer(cart, item, outcome, new Knowledge(witnesses, Set.of(), recoveredMillis));
        return item;
    }

    private byte[] put(Region region, Write.Outcome outcome, byte[]... read) {
        SharedValue.Merged merged = value.checkedMerge(versions(List.of(read)), reading(region), findings());
        SharedValue.Put put = value.begin(region, merged, nowMillis);
        answer(
                value,
                put.number(),
                outcome,
                new Knowledge(Knowledge.Witnesses.QUORUM, merged.versions(), recoveredMillis));
        return put.bytes();
    }

    private void answer(SharedKey key, long item, Write.Outcome outcome, Knowledge knowledge) {
        key.end(new Write(item, Expiry.NEVER, outcome, false, false, nowMillis, nowMillis + 10, knowledge));
        nowMillis += 1_000;
    }

    private void recoverAfter(int seconds) {
        nowMillis += 1_000L * seconds;
        recoveredMillis = nowMillis;
    }

    private List<Finding> cartShows(Region region, long... items) {
        return check(cart, reading(region), List.of(object(items)));
    }

    private List<Finding> valueShows(Region region, byte[]... versions) {
        return check(value, reading(region), List.of(versions));
    }

    private List<Finding> check(SharedKey key, Reading reading, List<byte[]> versions) {
        Findings findings = findings();
        key.check(versions(versions), reading, findings);
        return Stream.of(Finding.values())
                .filter(finding -> !findings.summary().contains("0 " + finding.summary()))
                .toList();
    }

    private Reading reading(Region region) {
        return Reading.between("get", region, nowMillis, nowMillis + 10, recoveredMillis);
    }

    private Findings findings() {
        return new Findings(directory.resolve("findings.txt"));
    }

    private static List<Version> versions(List<byte[]> values) {
        return values.stream()
                .map(bytes -> new Version(bytes, Optional.empty()))
                .toList();
    }

    private static byte[] object(long... items) {
        return LongStream.of(items)
                .mapToObj(item -> "\"item-" + item + "\":" + item)
                .collect(Collectors.joining(",", "{", "}"))
                .getBytes(UTF_8);
    }
}
