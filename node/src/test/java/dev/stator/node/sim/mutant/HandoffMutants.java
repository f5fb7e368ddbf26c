package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Hints: PROTOCOL §5. */
final class HandoffMutants {
    static final List<Mutant> ALL = List.of(
            breaking("§5: deleted if it is unchanged", "hint deleted without compare")
                    .foundBy(111)
                    .in(
                            "handoff/HintBook",
                            "(!isNone(record) && saysTheSame(record.state(), delivered)) {",
                            "(!isNone(record) && delivered != null) {"),
            breaking("§5: to all of the write set", "hint replayed to the named node only")
                    .foundBy(84)
                    .in("handoff/HintDelivery", "return missing.isEmpty();", "return true;"),
            breaking("§5: deleted when all owners hold it", "hint forgotten though it was refused")
                    .foundBy(9)
                    .in("handoff/Handoff", "reply.orElse(null) instanceof Reply.Kept)", "reply != null)"),
            breaking("rule 9: a fallback counts once it holds the hint durably", "fallback's refusal counts")
                    .foundBy(23)
                    .in(
                            "coordinator/ReplicaWrites",
                            "        if (reply instanceof Reply.Kept) {\n            decision.addHint(fallback);",
                            "        if (!reply.isStale()) {\n            decision.addHint(fallback);"),
            breaking("§3: a store counts once in each set", "a hint counts as two")
                    .foundBy(22)
                    .in(
                            "coordinator/PutDecision",
                            "count += set.contains(diskId) ? 0 : 1;",
                            "count += set.contains(diskId) ? 0 : 2;"));

    private HandoffMutants() {}
}
