package dev.stator.node.coordinator;

import dev.stator.node.message.Reply;
import dev.stator.node.message.WriteOutcome;
import dev.stator.ring.DiskId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Which node gets a forwarded write next, and how the write ends (PROTOCOL rule 8):
 *
 * <ol>
 *   <li>The first target gets the write. After NOT_ME, or a rejection for a lack that another node may not have, the
 *       next one gets it.
 *   <li>After silence, or an "unknown", the next target gets it too, and asks the other owners first. The first success
 *       counts for both. If this target does not take it, the next one may: at most two attempts may have been carried
 *       out.
 *   <li>A refusal counts only if no other attempt may have been carried out. Otherwise the outcome is that of the other
 *       attempt, or unknown.
 *   <li>If all targets have refused, and one of them for a full disk, all further fallbacks become targets.
 *   <li>If all nodes in reach have refused, and some of them for a full disk, a wrong clock or a late arrival, these
 *       are asked once more, one after the other, and the first that can take the write does so. If the
 *       silent nodes have refused too by then, this is no second attempt.
 *   <li>The nodes that seem to be out of reach are asked at the end.
 *   <li>Clients do not retry a write that is refused for full disks. So this reason counts only if no node has given
 *       another one that may pass, such as overload or a lack of time. Overload is also the reason if no node
 *       has taken the write, and one of them was busy.
 * </ol>
 *
 * Pure.
 */
final class ForwardDecision {
    /** @param asFallback whether it is to coordinate without being an owner */
    record Target(DiskId diskId, boolean asFallback) {}

    sealed interface Step {
        /**
         * @param isSecond whether another attempt may have been carried out: this one asks the other owners first
         * @param isLast whether all other nodes have refused
         */
        record Send(Target to, boolean isSecond, boolean isLast) implements Step {}

        record Wait() implements Step {}

        record End(WriteOutcome outcome) implements Step {}
    }

    private final int required;
    private final Deque<Target> targets;
    private final Deque<Target> outOfReach;
    private final Deque<Target> reluctant = new ArrayDeque<>(0);
    private final Set<Target> asked = new HashSet<>(2); // without an answer yet
    private final Set<Target> silent = new HashSet<>(0); // those of them that no longer delay others
    private final Set<Target> askedAgain = new HashSet<>(0); // the reluctant ones that have had their last turn
    private final Set<DiskId> withoutRoom = new HashSet<>(0);
    private @Nullable Supplier<List<Target>> further;
    private boolean isAnyFull;
    private boolean isAnyBusy;
    private WriteOutcome.Rejected rejection;
    private @Nullable WriteOutcome refusal;
    private boolean maybeApplied;
    private boolean secondSent;

    /**
     * @param further the fallbacks behind the targets; a large cluster has many, so they are seldom looked up
     * @param outOfReach nodes to ask when no other one is left
     * @param required W
     */
    ForwardDecision(List<Target> targets, Supplier<List<Target>> further, List<Target> outOfReach, int required) {
        this.further = further;
        this.required = required;
        this.targets = new ArrayDeque<>(targets);
        this.outOfReach = new ArrayDeque<>(outOfReach);
        this.rejection = new WriteOutcome.Rejected(WriteOutcome.Why.NO_COORDINATOR, 0, required);
    }

    Step first() {
        return next();
    }

    /** The first step after this node itself has answered NOT_ME. */
    Step firstAfter(Target self, Reply.Reason reason) {
        recordReluctance(self, reason);
        return next();
    }

    /** @param reply an answer of {@code from}, or a refusal because none can come */
    Step after(Target from, Reply reply) {
        asked.remove(from);
        silent.remove(from);
        if (reply instanceof Reply.NotMe notMe) {
            recordReluctance(from, notMe.reason());
        } else if (reply instanceof Reply.Outcome outcome) {
            if (!(outcome.outcome() instanceof WriteOutcome.Rejected rejected)) {
                return afterOutcome(outcome.outcome());
            }
            recordRejection(rejected); // this node could not; the next one may
            isAnyFull |= rejected.why() == WriteOutcome.Why.DISK_FULL;
        }
        return refusal == null && isIdle() ? next() : endIfNoneIsLeft(); // that node has done nothing
    }

    /** The nodes that have declined for their disks, or with NOT_READY, as a fallback at its limit of hints does. */
    Set<DiskId> withoutRoom() {
        return Set.copyOf(withoutRoom);
    }

    /** The nodes that were asked have been silent for too long. */
    Step afterSilence() {
        if (secondSent) {
            return new Step.Wait();
        }
        secondSent = true;
        silent.addAll(asked);
        return next();
    }

    /** May an attempt be under way whose turn is over? */
    boolean hasBeenSilent() {
        return secondSent;
    }

    private Step afterOutcome(WriteOutcome outcome) {
        if (outcome instanceof WriteOutcome.Written || outcome instanceof WriteOutcome.NothingToDelete) {
            return new Step.End(outcome);
        }
        if (outcome instanceof WriteOutcome.Indeterminate) {
            maybeApplied = true;
            refusal = outcome;
            if (!secondSent) { // the disk may have failed, or the node be cut off: another owner can make it certain
                secondSent = true;
                return next();
            }
        } else if (!maybeApplied) {
            refusal = outcome;
        }
        return endIfNoneIsLeft();
    }

    private void recordReluctance(Target target, Reply.Reason reason) {
        if (reason == Reply.Reason.DISK_FULL || reason == Reply.Reason.NOT_READY) {
            withoutRoom.add(target.diskId());
        }
        isAnyFull |= reason == Reply.Reason.DISK_FULL;
        isAnyBusy |= reason == Reply.Reason.BUSY;
        boolean isReluctant =
                reason == Reply.Reason.DISK_FULL || reason == Reply.Reason.CLOCK || reason == Reply.Reason.LATE;
        boolean isLastTurn = askedAgain.contains(target);
        if (isReluctant && !isLastTurn) {
            reluctant.add(target);
        }
        if (reason == Reply.Reason.LATE && isLastTurn) {
            recordRejection(new WriteOutcome.Rejected(WriteOutcome.Why.LATE, 0, required));
        } else if (reason == Reply.Reason.DISK_FULL) {
            recordRejection(new WriteOutcome.Rejected(WriteOutcome.Why.DISK_FULL, 0, required));
        }
    }

    private void recordRejection(WriteOutcome.Rejected latest) {
        if (latest.why() != WriteOutcome.Why.DISK_FULL || hasNoNodeTried()) {
            rejection = latest;
        }
    }

    private boolean hasNoNodeTried() {
        return rejection.why() == WriteOutcome.Why.NO_COORDINATOR || rejection.why() == WriteOutcome.Why.DISK_FULL;
    }

    private Step next() {
        if (targets.isEmpty() && isAnyFull && further != null) {
            targets.addAll(further.get());
            further = null;
        }
        Target target = targets.poll();
        if (target == null && (reluctant.isEmpty() || refusal != null)) {
            target = outOfReach.poll();
        }
        return target == null ? endIfNoneIsLeft() : send(target, false);
    }

    private Step send(Target target, boolean isLast) {
        boolean isOnlyAttempt = isLast && asked.isEmpty(); // the last turn follows no unknown outcome
        asked.add(target);
        return new Step.Send(target, secondSent && !isOnlyAttempt, isLast);
    }

    /** Are all nodes without an answer silent ones, or is there none? */
    private boolean isIdle() {
        return silent.containsAll(asked);
    }

    private Step endIfNoneIsLeft() {
        if (!isIdle()) {
            return new Step.Wait();
        }
        Target last = refusal == null ? reluctant.poll() : null;
        if (last != null) {
            askedAgain.add(last);
            return send(last, true);
        }
        return asked.isEmpty() ? new Step.End(refusal != null ? refusal : finalRejection()) : new Step.Wait();
    }

    private WriteOutcome.Rejected finalRejection() {
        return isAnyBusy && hasNoNodeTried()
                ? new WriteOutcome.Rejected(WriteOutcome.Why.OVERLOADED, 0, required)
                : rejection;
    }
}
