package dev.stator.node.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.coordinator.ForwardDecision.Step;
import dev.stator.node.coordinator.ForwardDecision.Target;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which nodes a forwarded write is sent to, and how it ends (PROTOCOL rule 8). */
class ForwardDecisionTest {
    private static final WriteOutcome DONE = new WriteOutcome.NothingToDelete(2);
    private static final WriteOutcome UNKNOWN = new WriteOutcome.Indeterminate(1, 2);
    private static final WriteOutcome FAILED = new WriteOutcome.ConditionFailed();
    private static final WriteOutcome TOO_FEW = new WriteOutcome.Rejected(WriteOutcome.Why.CONDITION_UNCHECKED, 1, 2);
    private static final WriteOutcome NO_ROOM = new WriteOutcome.Rejected(WriteOutcome.Why.DISK_FULL, 0, 2);
    private static final WriteOutcome NOBODY = new WriteOutcome.Rejected(WriteOutcome.Why.NO_COORDINATOR, 0, 2);

    /**
     * The nodes a and b are in reach, and c seems not to be. Each event is {@code silence}, or a node and what it
     * answers.
     */
    private static List<String> steps(Object... events) {
        ForwardDecision decision =
                new ForwardDecision(List.of(target("a"), target("b")), List::of, List.of(target("c")), 2);
        List<String> steps = new ArrayList<>(List.of(text(decision.first())));
        for (int at = 0; at < events.length; at++) {
            if (events[at].equals("silence")) {
                steps.add(text(decision.afterSilence()));
            } else {
                steps.add(text(decision.after(target((String) events[at]), reply(events[at + 1]))));
                at++;
            }
        }
        return steps;
    }

    private static Target target(String name) {
        return new Target(new DiskId(0, name.charAt(0)), false);
    }

    private static Reply reply(Object answer) {
        RequestId id = new RequestId(1);
        return answer instanceof Reply.Reason reason
                ? new Reply.NotMe(id, reason, 1)
                : new Reply.Outcome(id, (WriteOutcome) answer);
    }

    private static String text(Step step) {
        if (step instanceof Step.Send send) {
            return (char) send.to().diskId().low()
                    + (send.isSecond() ? " second" : "")
                    + (send.isLast() ? " last" : "");
        }
        return step instanceof Step.End end ? end.outcome().toString() : "wait";
    }

    @Test
    void firstSuccessCounts() {
        assertThat(steps("a", DONE)).containsExactly("a", DONE.toString());
        assertThat(steps("silence", "b", DONE)).containsExactly("a", "b second", DONE.toString());
        assertThat(steps("silence", "a", DONE)).containsExactly("a", "b second", DONE.toString());
    }

    @Test
    void nextNodeGetsItAfterOneThatDidNothing() {
        assertThat(steps("a", Reply.Reason.NOT_READY, "b", Reply.Reason.NOT_READY, "c", Reply.Reason.NOT_READY))
                .containsExactly("a", "b", "c", NOBODY.toString());
        assertThat(steps("a", TOO_FEW, "b", TOO_FEW, "c", TOO_FEW)).containsExactly("a", "b", "c", TOO_FEW.toString());
    }

    @Test
    void refusalEndsTheWriteOnlyIfNoOtherAttemptMayHaveBeenCarriedOut() {
        assertThat(steps("a", FAILED)).containsExactly("a", FAILED.toString());
        assertThat(steps("a", UNKNOWN, "b", FAILED)).containsExactly("a", "b second", UNKNOWN.toString());
        assertThat(steps("silence", "b", FAILED, "a", Reply.Reason.LATE))
                .containsExactly("a", "b second", "wait", FAILED.toString());
        assertThat(steps("silence", "b", FAILED, "a", UNKNOWN))
                .containsExactly("a", "b second", "wait", UNKNOWN.toString());
    }

    @Test
    void atMostTwoAttemptsMayBeCarriedOut() {
        assertThat(steps("silence", "silence")).containsExactly("a", "b second", "wait");
        assertThat(steps("a", UNKNOWN, "b", UNKNOWN)).containsExactly("a", "b second", UNKNOWN.toString());
        assertThat(steps("silence", "b", Reply.Reason.BUSY))
                .as("the second did nothing, so another one may")
                .containsExactly("a", "b second", "c second");
    }

    @Test
    void nodeWithAFullDiskIsAskedAgainOnceAllHaveRefused() {
        assertThat(steps("a", Reply.Reason.DISK_FULL, "b", Reply.Reason.BUSY, "a", DONE))
                .containsExactly("a", "b", "a last", DONE.toString());
        assertThat(steps("a", Reply.Reason.DISK_FULL, "b", Reply.Reason.CLOCK, "a", Reply.Reason.DISK_FULL))
                .containsExactly("a", "b", "a last", "b last");
    }

    @Test
    void nodeThatGotTheWriteTooLateIsAskedAgainOnceAllHaveRefused() {
        Reply.Reason late = Reply.Reason.LATE;
        Reply.Reason full = Reply.Reason.DISK_FULL;

        assertThat(steps("a", late, "b", Reply.Reason.BUSY, "a", DONE))
                .containsExactly("a", "b", "a last", DONE.toString());
        assertThat(steps("a", late, "b", full, "a", late, "b", full, "c", full, "c", full))
                .endsWith(new WriteOutcome.Rejected(WriteOutcome.Why.LATE, 0, 2).toString());
    }

    @Test
    void nodesThatHaveRefusedTwiceAreNotAskedAgain() {
        assertThat(steps(
                        "a", Reply.Reason.DISK_FULL,
                        "b", Reply.Reason.DISK_FULL,
                        "a", Reply.Reason.DISK_FULL,
                        "b", Reply.Reason.DISK_FULL,
                        "c", Reply.Reason.DISK_FULL,
                        "c", Reply.Reason.DISK_FULL))
                .endsWith(NO_ROOM.toString());
    }

    @Test
    void fullDisksAreNotTheReasonWhileANodeShedsLoad() {
        Reply.Reason full = Reply.Reason.DISK_FULL;
        String overloaded = new WriteOutcome.Rejected(WriteOutcome.Why.OVERLOADED, 0, 2).toString();

        assertThat(steps("a", full, "b", Reply.Reason.BUSY, "a", full, "c", full, "c", full))
                .endsWith(overloaded);
        assertThat(steps("a", Reply.Reason.BUSY, "b", NO_ROOM, "c", NO_ROOM)).endsWith(overloaded);
        assertThat(steps("a", full, "b", Reply.Reason.NOT_READY, "a", full, "c", full, "c", full))
                .endsWith(NO_ROOM.toString());
    }

    @Test
    void fullDisksAreNotTheReasonAfterOneThatMayPass() {
        Reply.Reason full = Reply.Reason.DISK_FULL;
        for (WriteOutcome.Why why :
                List.of(WriteOutcome.Why.TOO_FEW_STORES, WriteOutcome.Why.CONDITION_UNCHECKED, WriteOutcome.Why.LATE)) {
            WriteOutcome passing = new WriteOutcome.Rejected(why, 1, 2);

            assertThat(steps("a", full, "b", full, "a", passing, "b", full, "c", full, "c", full))
                    .endsWith(passing.toString());
            assertThat(steps("a", passing, "b", NO_ROOM, "c", NO_ROOM)).endsWith(passing.toString());
        }
    }

    @Test
    void silentNodeThatRefusesLaterIsWaitedForWhenAskedAgain() {
        assertThat(steps("silence", "a", Reply.Reason.DISK_FULL, "b", Reply.Reason.BUSY, "c", Reply.Reason.BUSY))
                .containsExactly("a", "b second", "wait", "a last", "wait");
    }

    @Test
    void lastTurnIsASecondAttemptWhileANodeIsSilent() {
        assertThat(steps("silence", "b", Reply.Reason.DISK_FULL)).containsExactly("a", "b second", "b second last");
    }

    @Test
    void nodeThatRefusesAfterTheLastTurnOfAnotherGetsItsOwn() {
        Reply.Reason full = Reply.Reason.DISK_FULL;

        assertThat(steps("silence", "b", full, "b", full, "c", NO_ROOM, "a", full, "a", DONE))
                .endsWith("a last", DONE.toString());
    }

    @Test
    void busyNodesAreNotReportedAsUnreachable() {
        assertThat(steps("a", Reply.Reason.BUSY, "b", Reply.Reason.NOT_READY, "c", Reply.Reason.NOT_READY))
                .endsWith(new WriteOutcome.Rejected(WriteOutcome.Why.OVERLOADED, 0, 2).toString());
    }
}
