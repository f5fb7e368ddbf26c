package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Coordination of writes: PROTOCOL §1, rules 8, 12, 13, 18 and 19; CONSISTENCY G7. */
@SuppressWarnings("StringConcatToTextBlock") // spaces and line ends count
final class WriteMutants {
    static final List<Mutant> ALL = List.of(
            breaking("§1: a put without a context asks first", "plain put without asking")
                    .foundBy(5)
                    .in("coordinator/ReadPlan", "asksAsPlain ? settings.askQuorum() : 1;", "asksAsPlain ? 1 : 1;"),
            breaking("§1: it asks N-W+1 owners", "asking R instead of N-W+1")
                    .foundBy(61)
                    .in(
                            "coordinator/ReadPlan",
                            "asksAsPlain ? settings.askQuorum() : 1;",
                            "asksAsPlain ? settings.readQuorum() : 1;"),
            breaking("§1: a plain put has seen what the answers know", "plain put sees its own record only")
                    .foundBy(56)
                    .in(
                            "coordinator/WriteDecision",
                            "CausalContext.of(known).union(seenIn(seen, asked))",
                            "CausalContext.of(own)"),
            breaking("§1: the answers' recent is remembered", "recent of the answers forgotten")
                    .foundBy(94)
                    .in(
                            "coordinator/WriteDecision",
                            "write.context().isPresent() ? List.of() : recentOf(asked)",
                            "List.of()"),
            breaking("rule 12: the ack rule applies as for a new put", "retry answered from the local record")
                    .foundBy(4)
                    .in(
                            "coordinator/WriteDecider",
                            "keep(record, record.state().merge(fetched), same.ack(), at);",
                            "{ int w = context.settings.writeQuorum();"
                                    + " next.end(decided(record.state(), same.ack(), at).written(at, w, 0, w)); }"),
            breaking("rule 12: the same write makes no new dot", "retry makes a new version")
                    .foundBy(94)
                    .in("coordinator/WriteDecision", "if (!here.isEmpty()) {", "if (here.size() > 99) {"),
            breaking(
                            "rule 12: what an answer knows of the write is fetched",
                            "retry that only another owner knows is new")
                    .foundBy(288)
                    .in(
                            "coordinator/WriteDecision",
                            "if (asked.ownerThatKnows(write.identity()).isPresent()) {",
                            "if (asked.ownerThatKnows(write.identity()).isPresent() && own == null) {"),
            breaking("rule 12: looked up before any condition", "condition before the same write")
                    .foundBy(4)
                    .in(
                            "coordinator/WriteDecision",
                            "if (!here.isEmpty()) {",
                            "if (!write.condition().isNone() && asked.answered() + 1 >= readQuorum"
                                    + " && !holds(write.condition(), asked.mergedWith(own).values())) {"
                                    + " return Optional.of(new ConditionFailed()); }\n        if (!here.isEmpty()) {"),
            breaking("rule 18: checked on the answers and the record", "condition on the stale record")
                    .foundBy(26)
                    .in(
                            "coordinator/WriteDecision",
                            "!holds(write.condition(), all.at(now).values())) {",
                            "!holds(write.condition(), own.at(now).values())) {"),
            breaking("rule 18: fewer than R answers reject", "condition checked on too few answers")
                    .foundBy(832)
                    .among("REFUSALS")
                    .in("coordinator/WriteDecision", "if (answers < readQuorum) {", "if (answers < 1) {"),
            breaking("rule 19: too few answered, a tombstone is written", "delete of nothing on too few answers")
                    .foundBy(9)
                    .in("coordinator/WriteDecision", "asked.isEnough() && all.isAbsent()) {", "all.isAbsent()) {"),
            breaking("G7: once written or sent, never a refusal", "timeout reported as failed")
                    .foundBy(4)
                    .in(
                            "coordinator/ReplicaWrites",
                            "next.end(context.indeterminate(decision.acks()));",
                            "next.end(context.rejected(WriteOutcome.Why.LATE));")
                    .in("coordinator/WriteOperation", "isUnknown ? context.indeterminate(acks) : outcome", "outcome"),
            breaking("G7: silence of a coordinator is unknown", "silence of a coordinator reported as failed")
                    .foundBy(11)
                    .in(
                            "coordinator/ForwardOperation",
                            "end(context.indeterminate(0));",
                            "end(context.rejected(WriteOutcome.Why.NO_COORDINATOR));"),
            breaking(
                            "G7: unknown stays unknown until the write is acknowledged",
                            "unknown forgotten after the second attempt")
                    .foundBy(30)
                    .in(
                            "coordinator/ForwardDecision",
                            "new Step.End(refusal != null ? refusal : finalRejection())",
                            "new Step.End(finalRejection())"),
            breaking(
                            "rule 8: a refusal counts only if no other attempt may be done",
                            "refusal though an attempt is out")
                    .foundBy(3694)
                    .among("REFUSALS")
                    .in(
                            "coordinator/ForwardDecision",
                            "        } else if (!maybeApplied) {\n            refusal = outcome;",
                            "        } else {\n            return new Step.End(outcome);"),
            breaking("rule 8: after start-by the key is not taken", "start-by ignored")
                    .foundBy(610)
                    .in(
                            "coordinator/WriteDecider",
                            "} else if (!scope.attempt().startBy().isAfter(now) && !next.mayBeApplied()) {",
                            "} else if (scope == null) {"),
            breaking("rule 8: no abandoned write is decided", "client not checked")
                    .foundBy(63)
                    .in(
                            "coordinator/WriteDecider",
                            "} else if (!scope.presence().isCertain()) {",
                            "} else if (scope == null) {"),
            breaking("rule 8: no abandoned write is forwarded", "client not checked before a forward")
                    .foundBy(6)
                    .in("coordinator/ForwardCall", "if (!presence.isCertain()) {", "if (presence == null) {"),
            breaking("rule 8: the second attempt asks first", "second attempt does not ask")
                    .foundBy(1)
                    .in("coordinator/ReadPlan", "|| attempt.askFirst();", ";"),
            breaking("G7: a repeated message is carried out once", "doubled forward is done twice")
                    .foundBy(6)
                    .in(
                            "coordinator/Coordinator",
                            "if (!heard.add(new Heard(from, request.id()))) {",
                            "if (!heard.add(new Heard(from, request.id())) && request.timeoutMillis() < 0) {"),
            breaking("§2: a write ends by its deadline", "write without a deadline")
                    .foundBy(7)
                    .in(
                            "coordinator/WriteOperation",
                            "context.timers.after(scope.remainingMillis(),",
                            "context.timers.after(2L * scope.remainingMillis(),"),
            breaking("rule 8: a write begins anew once its silent node is out of reach", "two attempts at most")
                    .foundBy(699)
                    .among("QUIET_KEYS")
                    .in("coordinator/ForwardOperation", "if (decision.hasBeenSilent() &&", "if (write == null &&"),
            breaking("FAILURES 177: nodes out of reach do not count as full", "space out of reach counts as none")
                    .foundBy(212)
                    .among("freed-disks, partitions")
                    .in("coordinator/WriteHolders", "route.view().withAllInReach()", "route.view()"),
            breaking("rule 48: a write waits for owners that may be ahead", "returned owners ask only each other")
                    .foundBy(55)
                    .among("QUIET_KEYS")
                    .in("coordinator/ReadBeforeWrite", "if (plan.readsFirst()) {", "if (plan == null) {"),
            breaking("rule 48: a node that has stalled may have missed writes", "stall is not noticed")
                    .foundBy(14)
                    .among("QUIET_KEYS")
                    .in("kernel/Shard", "> STALL_MILLIS) {", "> 1_000 * STALL_MILLIS) {"),
            breaking("rule 41: an owner takes its turn until its disk is full", "no turns on scarce disks")
                    .foundBy(73)
                    .among("in turn.*scarce")
                    .in("coordinator/Route", "view.disk(owner).takesWrites()", "view.coordinatesPuts(owner)"),
            breaking("rule 44: a write waits until W nodes have answered", "decided while the owners are silent")
                    .foundBy(11)
                    .in("coordinator/ReadBeforeWrite", ">= context.holders.needed(scope.route())", ">= 1"));

    private WriteMutants() {}
}
