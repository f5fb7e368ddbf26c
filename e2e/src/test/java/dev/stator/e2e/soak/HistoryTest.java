package dev.stator.e2e.soak;

import static dev.stator.e2e.soak.Finding.EXCUSED;
import static dev.stator.e2e.soak.Finding.LOST;
import static dev.stator.e2e.soak.Finding.RETURNED;
import static dev.stator.e2e.soak.Knowledge.Witnesses.NONE;
import static dev.stator.e2e.soak.Knowledge.Witnesses.ONE_OWNER;
import static dev.stator.e2e.soak.Knowledge.Witnesses.QUORUM;
import static dev.stator.e2e.soak.Write.Outcome.ACKNOWLEDGED;
import static dev.stator.e2e.soak.Write.Outcome.HINTED;
import static dev.stator.e2e.soak.Write.Outcome.NOT_APPLIED;
import static dev.stator.e2e.soak.Write.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Write number n is sent at second n and answered 10 ms later. Readings take 10 ms too. The seconds count from the
 * last call of {@link #recoverAMinuteLater}.
 */
class HistoryTest {
    private History history = new History(Write.NONE, false);
    private long startMillis;
    private long recoveredMillis;

    @Test
    void lastAcknowledgedWriteMustBeShown() {
        put(ACKNOWLEDGED);
        put(ACKNOWLEDGED);

        assertThat(readAt(3, 2)).isEmpty();
        assertThat(readAt(3)).containsExactly(LOST);
        assertThat(readAt(3, 1)).containsExactly(LOST, RETURNED);
        assertThat(readAt(3, 1, 2)).containsExactly(RETURNED);
    }

    @Test
    void deletedValueMustNotBeShown() {
        put(ACKNOWLEDGED);
        add(Write.REMOVED, Expiry.NEVER, ACKNOWLEDGED, false, false);

        assertThat(readAt(3)).isEmpty();
        assertThat(readAt(3, 1)).containsExactly(RETURNED);
    }

    @Test
    void writeThatWasNotAppliedMustNeverBeShown() {
        put(ACKNOWLEDGED);
        put(NOT_APPLIED);

        assertThat(readAt(3, 1)).isEmpty();
        assertThat(readAt(3, 2)).containsExactly(LOST, RETURNED);
        put(ACKNOWLEDGED);
        assertThat(readAt(4, 2, 3)).containsExactly(RETURNED);
    }

    @Test
    void unknownWriteMayBeShownOrNotButReplacesNoLaterOne() {
        put(ACKNOWLEDGED);
        put(UNKNOWN);

        assertThat(readAt(3, 1)).isEmpty();
        assertThat(readAt(3, 2)).isEmpty();
        assertThat(readAt(3)).containsExactly(LOST);
        put(ACKNOWLEDGED);
        assertThat(readAt(4, 2, 3)).containsExactly(EXCUSED);
        assertThat(readAt(4, 2)).contains(LOST);
    }

    @Test
    void hintedWriteMustBeShownOnceItsHintsAreDelivered() {
        put(ACKNOWLEDGED);
        put(HINTED);

        assertThat(readAt(3, 1)).isEmpty();
        recoveredMillis = 2_500;
        assertThat(readAt(3, 1)).contains(LOST);
        assertThat(readAt(3, 2)).isEmpty();
    }

    @Test
    void hintedWriteStaysOnlyBesideWritesFromBeforeItsDelivery() {
        put(HINTED);
        put(ACKNOWLEDGED);

        assertThat(readAt(3, 1, 2)).containsExactly(EXCUSED);
        recoveredMillis = 2_500;
        put(ACKNOWLEDGED);
        assertThat(readAt(4, 1, 3)).containsExactly(RETURNED);
    }

    @Test
    void retriedWriteMayReturnOnlyAfterEightOthersHaveBeenReplaced() {
        add(1, Expiry.NEVER, ACKNOWLEDGED, false, true);
        for (int later = 0; later < History.RECENT_WRITES; later++) {
            put(ACKNOWLEDGED);
        }

        assertThat(readAt(20, 1, 9)).containsExactly(RETURNED);
        put(ACKNOWLEDGED);
        assertThat(readAt(20, 1, 10)).containsExactly(EXCUSED);
    }

    @Test
    void removedFieldMayReturnOnlyFromARetriedPatch() {
        history = new History(Write.NONE, true);
        add(1, Expiry.NEVER, ACKNOWLEDGED, false, true);
        put(ACKNOWLEDGED);
        add(Write.REMOVED, Expiry.NEVER, ACKNOWLEDGED, false, false);

        assertThat(readAt(4, 1)).containsExactly(EXCUSED);
        assertThat(readAt(4, 2)).containsExactly(RETURNED);
    }

    @Test
    void hintedDeleteThatReachedAnOwnerRemovesASettledValueOnceItsHintsAreDelivered() {
        put(ACKNOWLEDGED);
        recoverAMinuteLater();
        delete(HINTED, ONE_OWNER);

        assertThat(readAt(3, 1)).isEmpty();
        recoverAMinuteLater();
        assertThat(readAt(3, 1)).containsExactly(RETURNED);
        assertThat(readAt(3)).isEmpty();
    }

    @Test
    void hintedDeleteWithAContextRemovesAValueThatWasJustAcknowledged() {
        put(ACKNOWLEDGED);
        delete(HINTED, QUORUM, 1L);
        recoverAMinuteLater();

        assertThat(readAt(3, 1)).containsExactly(RETURNED);
    }

    @Test
    void deleteRemovesAHintedValueThatItsGetHasShown() {
        put(HINTED);
        delete(ACKNOWLEDGED, QUORUM, 1L);

        assertThat(readAt(3, 1)).containsExactly(RETURNED);
    }

    @Test
    void hintedPutThatReachedAnOwnerLeavesNoSettledSibling() {
        put(ACKNOWLEDGED);
        recoverAMinuteLater();
        put(HINTED);
        recoverAMinuteLater();

        assertThat(readAt(3, 1, 2)).containsExactly(RETURNED);
    }

    @Test
    void hintedDeleteMayMissAValueThatItsOnlyOwnerMayLack() {
        put(ACKNOWLEDGED);
        delete(HINTED, ONE_OWNER);
        recoverAMinuteLater();

        assertThat(readAt(3, 1)).containsExactly(EXCUSED);
    }

    @Test
    void hintedDeleteThatReachedNoOwnerMayMissAnyValue() {
        put(ACKNOWLEDGED);
        recoverAMinuteLater();
        delete(HINTED, NONE);
        recoverAMinuteLater();

        assertThat(readAt(3, 1)).containsExactly(EXCUSED);
    }

    @Test
    void unknownWriteDoesNotOutliveADeleteAfterTheRecovery() {
        put(UNKNOWN);
        delete(ACKNOWLEDGED, QUORUM);
        recoverAMinuteLater();

        assertThat(readAt(3, 1)).containsExactly(EXCUSED);
        delete(ACKNOWLEDGED, QUORUM);
        assertThat(readAt(4, 1)).containsExactly(RETURNED);
    }

    @Test
    void recoveryRightAfterAnUnknownWriteDoesNotSettleIt() {
        put(UNKNOWN);
        recoveredMillis = 1_500;
        delete(ACKNOWLEDGED, QUORUM);

        assertThat(readAt(3, 1)).containsExactly(EXCUSED);
    }

    @Test
    void retriedPatchDoesNotOutliveARemovalAfterTheRecovery() {
        history = new History(Write.NONE, true);
        add(1, Expiry.NEVER, ACKNOWLEDGED, false, true);
        recoverAMinuteLater();
        delete(ACKNOWLEDGED, QUORUM);

        assertThat(readAt(3, 1)).containsExactly(RETURNED);
    }

    @Test
    void retriedPutDoesNotOutliveManyWritesIfOneFollowsTheRecovery() {
        add(1, Expiry.NEVER, ACKNOWLEDGED, false, true);
        for (int later = 0; later < History.RECENT_WRITES; later++) {
            put(ACKNOWLEDGED);
        }
        recoverAMinuteLater();
        put(ACKNOWLEDGED);

        assertThat(readAt(20, 1, 10)).containsExactly(RETURNED);
    }

    @Test
    void unknownWriteDoesNotFirstAppearAfterAReadingOfTheRecoveredStore() {
        put(UNKNOWN);
        history.remember(shown(), readingAt(2));
        assertThat(readAt(3, 1)).isEmpty();

        recoverAMinuteLater();
        history.remember(shown(), readingAt(2));

        assertThat(readAt(3, 1)).containsExactly(RETURNED);
        assertThat(readAt(1, 1)).as("a backup from before that reading").isEmpty();
        put(UNKNOWN);
        assertThat(readAt(3, 2)).isEmpty();
    }

    @Test
    void fieldMayShowAValueThatAnExpiredOneHasHidden() {
        history = new History(Write.NONE, true);
        put(UNKNOWN);
        add(2, new Expiry(70_000, 72_000), ACKNOWLEDGED, false, false);
        recoverAMinuteLater();
        history.remember(shown(2), readingAt(3));

        assertThat(readAt(20, 1)).containsExactly(EXCUSED);
    }

    @Test
    void valueIsShownUntilItsExpiryAndNotAfterIt() {
        add(1, new Expiry(10_000, 12_000), ACKNOWLEDGED, false, false);

        assertThat(readAt(9)).containsExactly(LOST);
        assertThat(readAt(11)).isEmpty();
        assertThat(readAt(11, 1)).isEmpty();
        assertThat(readAt(13, 1)).containsExactly(RETURNED);
    }

    @Test
    void acknowledgedRenewalRaisesTheExpiry() {
        add(1, new Expiry(10_000, 12_000), ACKNOWLEDGED, false, false);
        add(1, new Expiry(20_000, 22_000), ACKNOWLEDGED, true, false);

        assertThat(readAt(15)).containsExactly(LOST);
        assertThat(history.judge(List.of(new History.Shown(1, OptionalLong.of(21_000))), readingAt(3)))
                .isEmpty();
        assertThat(history.judge(List.of(new History.Shown(1, OptionalLong.of(11_000))), readingAt(3)))
                .containsExactly(Finding.WRONG_EXPIRY);
    }

    @Test
    void backupHasTheLastWriteBeforeItsStartOrOneFromItsTime() {
        for (int count = 0; count < 4; count++) {
            put(ACKNOWLEDGED);
        }
        Reading backup = Reading.between("backup", Region.MAIN, 2_500, 3_500, 0).repeated(100_000, 101_000);

        assertThat(history.judge(shown(1), backup)).containsExactly(LOST, RETURNED);
        assertThat(history.judge(shown(2), backup)).isEmpty();
        assertThat(history.judge(shown(3), backup)).isEmpty();
        assertThat(history.judge(shown(4), backup)).contains(LOST);
        assertThat(history.judge(shown(), backup)).containsExactly(LOST);
    }

    private void put(Write.Outcome outcome) {
        add(history.nextValue(), Expiry.NEVER, outcome, false, false);
    }

    private void add(long value, Expiry expiry, Write.Outcome outcome, boolean isRenewal, boolean wasRetried) {
        Knowledge knowledge = new Knowledge(outcome == HINTED ? ONE_OWNER : QUORUM, Set.of(), recoveredMillis);
        long sent = startMillis + 1_000 * history.nextValue();
        history.add(new Write(value, expiry, outcome, isRenewal, wasRetried, sent, sent + 10, knowledge));
    }

    private void delete(Write.Outcome outcome, Knowledge.Witnesses witnesses, Long... contextValues) {
        Knowledge knowledge = new Knowledge(witnesses, Set.of(contextValues), recoveredMillis);
        long sent = startMillis + 1_000 * history.nextValue();
        history.add(new Write(Write.REMOVED, Expiry.NEVER, outcome, false, false, sent, sent + 10, knowledge));
    }

    private void recoverAMinuteLater() {
        startMillis += 60_000;
        recoveredMillis = startMillis;
    }

    private Set<Finding> readAt(int second, long... values) {
        return history.judge(shown(values), readingAt(second));
    }

    private Reading readingAt(int second) {
        long sent = startMillis + 1_000L * second;
        return Reading.between("get", Region.MAIN, sent, sent + 10, recoveredMillis);
    }

    private static List<History.Shown> shown(long... values) {
        return Arrays.stream(values)
                .mapToObj(value -> new History.Shown(value, OptionalLong.empty()))
                .toList();
    }
}
