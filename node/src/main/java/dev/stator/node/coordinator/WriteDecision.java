package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Operation;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.EntityTag;
import dev.stator.node.version.FieldChange;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.KnownWrite;
import dev.stator.node.version.Renewal;
import dev.stator.node.version.ShortContext;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a write does to a key that has just been taken (PROTOCOL §1, rules 12, 13, 18 and 19). It depends on the
 * request, the own record and the answers of other owners. The checks run in this order: the same write again, the
 * condition, a delete of nothing, the context, the limit on siblings, a new version. After the first two, {@link
 * PatchDecision} decides on a merge patch, and a touch renews what it finds. Pure.
 */
sealed interface WriteDecision {
    /** This write is here already. Its state is sent again, without a new dot (PROTOCOL rule 12). */
    record SameWrite(CausalContext ack) implements WriteDecision {}

    /** Another node knows this write, and the own record does not: its state is fetched first (PROTOCOL rule 12). */
    record FetchSameWrite() implements WriteDecision {}

    record NothingToDelete(int asked) implements WriteDecision {}

    record ConditionFailed() implements WriteDecision {}

    /** Too few answers for a condition or a renewal (PROTOCOL rules 18, 36 and 42). */
    record TooFewAnswers(int answers) implements WriteDecision {}

    record TooManySiblings(int siblings, long bytes) implements WriteDecision {}

    /**
     * A new version under this context. {@code remembered} names the writes behind replaced versions, as other owners
     * know them.
     */
    record NewVersion(CausalContext context, List<KnownWrite> remembered) implements WriteDecision {}

    /** New versions of an object's fields, or their tombstones (PROTOCOL §7). */
    record NewFields(FieldChange change, List<KnownWrite> remembered) implements WriteDecision {}

    /** The state after a touch, which may be the same as before (PROTOCOL §8). */
    record Renewed(KeyState state) implements WriteDecision {}

    /** A patch, a touch or a context does not suit the key. */
    record Refused(WriteOutcome outcome) implements WriteDecision {}

    /** The decision by the rules of this store. */
    static WriteDecision of(
            CoordinatorSettings settings,
            ClientWrite write,
            KeyState own,
            boolean ownCounts,
            ReadBeforeWriteDecision asked,
            DecisionTime time) {
        long now = time.now();
        if (write.operation() instanceof Operation.MergePatch || write.operation() instanceof Operation.Touch) {
            KeyState all = asked.mergedWith(own);
            return early(write, own, all, ownCounts, asked, settings.readQuorum(), now)
                    .orElseGet(() -> write.isPatch()
                            ? PatchDecision.of(write, own, all, asked, time, settings.objectBytesMax())
                            : ofTouch(write, all, now));
        }
        return settings.keepsLastOnly()
                ? ofRegister(write, own, ownCounts, asked, settings.readQuorum(), now)
                : of(
                        write,
                        own,
                        ownCounts,
                        asked,
                        settings.readQuorum(),
                        now,
                        SiblingLimits.of(settings, time.isClockRight()));
    }

    private static WriteDecision ofTouch(ClientWrite touch, KeyState all, long now) {
        return all.at(now).values().isEmpty()
                ? new Refused(new WriteOutcome.NothingToRenew())
                : new Renewed(Renewal.of(all, now, touch.expires(now)));
    }

    /**
     * @param own the newest state of the key here
     * @param ownCounts whether it is an owner's state, and so one of the answers; a fallback's hint is none
     * @param asked the answers of other owners; none wanted if no owner was to be asked
     * @param readQuorum R: a condition needs as many answers, including the own one
     * @param now milliseconds since 1970. A condition does not see what has expired. All else goes by what is stored: a
     *     delete of an expired value is written, since by other clocks the value may still be there
     */
    static WriteDecision of(
            ClientWrite write,
            KeyState own,
            boolean ownCounts,
            ReadBeforeWriteDecision asked,
            int readQuorum,
            long now,
            SiblingLimits limits) {
        KeyState all = asked.mergedWith(own);
        Optional<WriteDecision> early = early(write, own, all, ownCounts, asked, readQuorum, now);
        if (early.isPresent()) {
            return early.get();
        }
        if (write.isDeleteUnseen() && asked.isConclusive() && asked.isEnough() && all.isAbsent()) {
            return new NothingToDelete(asked.answered() + (ownCounts ? 1 : 0));
        }
        KeyState seen = asked.ownBefore().orElse(own);
        KeyState known = seen == own ? all : asked.mergedWith(seen);
        CausalContext context =
                write.context().orElseGet(() -> CausalContext.of(known).union(seenIn(seen, asked)));
        Optional<CausalContext> completed = ShortContext.completed(context, all, now);
        if (completed.isEmpty() && (asked.isEnough() || write.isDelete())) { // a put without owners stays writable
            return new Refused(new WriteOutcome.ContextOutdated());
        }
        context = completed.isPresent() ? completed.get() : ShortContext.withoutSummary(context);
        context = SiblingLimits.withSurplusTombstones(context, own);
        List<Sibling> added =
                write.isPatch() ? FieldChange.versionsOf(write.sibling(now)) : List.of(write.sibling(now));
        if (!write.isDelete() && limits.refusal(own, context, added, now).isPresent()) {
            context = asked.isEnough() ? limits.withExpired(context, own, all, now) : context;
            Optional<TooManySiblings> refusal = limits.refusal(own, context, added, now);
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        List<KnownWrite> remembered = write.context().isPresent() ? List.of() : recentOf(asked);
        if (write.isPatch() || write.isDelete() && all.hasFields()) {
            return new NewFields(FieldChange.replacing(added, context, own, all, asked.ofAllOwners(own)), remembered);
        }
        return new NewVersion(context, remembered);
    }

    /**
     * The same for a LastWriteWins store (PROTOCOL rule 17). The stamp only has to be later than all that was seen. No
     * owner was asked, so a delete cannot know that there is nothing to delete.
     */
    static WriteDecision ofRegister(
            ClientWrite write,
            KeyState own,
            boolean ownCounts,
            ReadBeforeWriteDecision asked,
            int readQuorum,
            long now) {
        KeyState all = asked.mergedWith(own);
        return early(write, own, all, ownCounts, asked, readQuorum, now)
                .orElseGet(() -> new NewVersion(
                        CausalContext.of(all).union(write.context().orElse(CausalContext.EMPTY)), List.of()));
    }

    private static Optional<WriteDecision> early(
            ClientWrite write,
            KeyState own,
            KeyState all,
            boolean ownCounts,
            ReadBeforeWriteDecision asked,
            int readQuorum,
            long now) {
        List<KnownWrite> here = own.dotsOf(write.identity());
        if (!here.isEmpty()) {
            return Optional.of(new SameWrite(KeyState.ackOf(write.context().orElse(CausalContext.EMPTY), here)));
        }
        if (asked.ownerThatKnows(write.identity()).isPresent()) {
            return Optional.of(new FetchSameWrite());
        }
        if (asked.fallbackThatKnows(write.identity()).isPresent()) {
            return Optional.of(new FetchSameWrite());
        }
        if (!write.condition().isNone() || write.operation().renews()) {
            int answers = asked.answered() + (ownCounts ? 1 : 0);
            if (answers < readQuorum) {
                return Optional.of(new TooFewAnswers(answers));
            }
            if (!asked.isConclusive()) { // full owners are no witnesses
                return Optional.of(new TooFewAnswers(Math.min(answers, readQuorum - 1)));
            }
        }
        if (!write.condition().isNone() && !holds(write.condition(), all.at(now).values())) {
            return Optional.of(new ConditionFailed());
        }
        return Optional.empty();
    }

    static WriteOutcome refusal(WriteDecision decision, ClientWrite write, int readQuorum) {
        return switch (decision) {
            case ConditionFailed _ -> new WriteOutcome.ConditionFailed();
            case TooFewAnswers few -> {
                WriteOutcome.Why why = write.condition().isNone()
                        ? WriteOutcome.Why.TOO_FEW_STORES
                        : WriteOutcome.Why.CONDITION_UNCHECKED;
                yield new WriteOutcome.Rejected(why, few.answers(), readQuorum);
            }
            case TooManySiblings tooMany -> new WriteOutcome.TooManySiblings(tooMany.siblings(), tooMany.bytes());
            case NothingToDelete nothing -> new WriteOutcome.NothingToDelete(nothing.asked());
            case Refused refused -> refused.outcome();
            default -> throw new IllegalStateException("not a refusal: " + decision);
        };
    }

    /** A plain write has seen what each answer showed, even if another answer knows it to be replaced. */
    private static CausalContext seenIn(KeyState own, ReadBeforeWriteDecision asked) {
        CausalContext seen = CausalContext.of(own);
        for (KeyState answer : asked.states()) {
            seen = seen.union(CausalContext.of(answer));
        }
        return seen;
    }

    private static List<KnownWrite> recentOf(ReadBeforeWriteDecision asked) {
        List<KnownWrite> recent = new ArrayList<>();
        for (KeyState answer : asked.states()) {
            recent.addAll(answer.recent());
        }
        return recent;
    }

    private static boolean holds(Condition condition, List<Version> shown) {
        boolean named = !shown.isEmpty()
                && (condition.entityTags().isEmpty()
                        || condition.entityTags().contains(EntityTag.of(shown).text()));
        return condition.test() == Condition.Test.MATCH ? named : !named;
    }
}
