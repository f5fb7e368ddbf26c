package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Operation;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.ShortContext;
import java.util.Optional;

/**
 * Whom a write asks before it is decided, and for what (PROTOCOL §1, rules 18, 36 and 37). {@link ReadBeforeWrite}
 * follows it. Pure.
 *
 * @param others how many other owners must answer: N-W for a plain write, max(R, N-W+1) - 1 for a condition or a
 *     renewal, or 0; one more if a fallback coordinates
 * @param readsFirst whether the write depends on what other nodes know, also in their hints
 * @param needsQuorum whether the write is rejected with fewer than R answers. Otherwise it waits for slow owners
 *     only as rule 44 says
 * @param needsValues whether the answers have the bytes of values
 * @param isCleanup whether all owners in reach are asked, to drop field tombstones and expired fields (rules 39 and 43)
 */
record ReadPlan(int others, boolean readsFirst, boolean needsQuorum, boolean needsValues, boolean isCleanup) {
    private static final int PATCHES_PER_CLEANUP = 4;

    static ReadPlan of(CoordinatorSettings settings, ClientWrite write, Attempt attempt, boolean isOwner) {
        boolean needsQuorum = !write.condition().isNone() || write.operation().renews();
        boolean asksAsPlain = settings.keepsLastOnly() ? attempt.askFirst() : asksAsPlain(write, attempt);
        int owners = asksAsPlain ? settings.askQuorum() : 1;
        if (needsQuorum) {
            owners = Math.max(settings.readQuorum(), settings.askQuorum());
        }
        boolean readsFirst = needsQuorum || asksAsPlain;
        int others = settings.keepsLastOnly() && !readsFirst ? 0 : isOwner ? owners - 1 : owners;
        boolean isCleanup = write.operation() instanceof Operation.MergePatch
                && write.identity().bits() % PATCHES_PER_CLEANUP == 0 // the record is not read yet
                && isOwner
                && !attempt.askFirst();
        return new ReadPlan(others, readsFirst, needsQuorum, write.operation().needsValues(), isCleanup);
    }

    private static boolean asksAsPlain(ClientWrite write, Attempt attempt) {
        return write.context().map(ShortContext::hasSummary).orElse(true)
                || write.isDeleteUnseen()
                || attempt.askFirst();
    }

    /** The same plan, for a touch whose coordinator lacks values that others have. */
    ReadPlan withValues() {
        return new ReadPlan(others, readsFirst, needsQuorum, true, isCleanup);
    }

    /**
     * Returns the plan to ask again, if the own record shows that the write needs more answers than this plan has
     * brought. Each of the two reasons holds at most once.
     */
    Optional<ReadPlan> further(WriteScope scope, KeyState own, ReadBeforeWriteDecision asked, DecisionTime time) {
        CoordinatorSettings settings = scope.context().settings;
        ClientWrite write = scope.write();
        if (settings.keepsLastOnly() || !scope.isOwner() || !asked.isEnough()) {
            return Optional.empty();
        }
        SiblingLimits limits = SiblingLimits.of(settings, time.isClockRight());
        boolean reads =
                !readsFirst && (mayLackFieldTombstones(write, own) || mayLackRenewals(write, own, limits, time.now()));
        boolean cleans = !isCleanup && !scope.attempt().askFirst() && addsToFieldTombstones(write, own);
        return reads || cleans
                ? Optional.of(new ReadPlan(
                        reads ? settings.askQuorum() - 1 : others,
                        readsFirst || reads,
                        needsQuorum,
                        needsValues,
                        isCleanup || cleans))
                : Optional.empty();
    }

    /** The context covers versions that the coordinator has not seen, and that may be fields (PROTOCOL rule 39). */
    private static boolean mayLackFieldTombstones(ClientWrite write, KeyState own) {
        return (write.isDelete() || write.isPatch())
                && write.context()
                        .filter(seen -> !seen.equals(CausalContext.OF_NO_VERSION))
                        .filter(seen -> !own.known().containsAll(seen.dots()))
                        .isPresent();
    }

    /** A whole object leaves a tombstone for each old field, so each one drops the earlier tombstones (rule 39). */
    private static boolean addsToFieldTombstones(ClientWrite write, KeyState own) {
        return write.operation() instanceof Operation.WholeObject
                && own.live().stream()
                        .anyMatch(version -> version.sibling().role().isTombstone());
    }

    /** At the limit on siblings, the write would replace values that have expired here (PROTOCOL rule 43). */
    private static boolean mayLackRenewals(ClientWrite write, KeyState own, SiblingLimits limits, long now) {
        return !write.isDelete() && write.context().isPresent() && limits.mayRefuse(own) && own.at(now) != own;
    }
}
