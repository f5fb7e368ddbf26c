package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Reads and read repair: PROTOCOL rules 10 and 11. */
@SuppressWarnings("StringConcatToTextBlock") // spaces and line ends count
final class ReadMutants {
    static final List<Mutant> ALL = List.of(
            breaking("G7: \"not found\" never out of an error", "not found out of an error")
                    .foundBy(38)
                    .in(
                            "coordinator/ReadOperation",
                            "        } else {\n            askInPlaceOf(from);\n        }\n    }\n\n"
                                    + "    private void answer",
                            "        } else {\n"
                                    + "            answer(from, KeyState.EMPTY);\n"
                                    + "        }\n"
                                    + "    }\n\n"
                                    + "    private void answer"),
            breaking("G7: \"not found\" never out of an error", "own read error is not found")
                    .foundBy(30)
                    .in(
                            "coordinator/ReadOperation",
                            "if (thisRound == round) {\n                    askInPlaceOf(context.self());",
                            "if (thisRound == round) {\n                    answer(context.self(), KeyState.EMPTY);"),
            breaking("rule 10: metadata counts only with its bytes", "other versions are not fetched")
                    .foundBy(3)
                    .in("coordinator/ReadOperation", "send(from, true);", "answer(from, decision.merged());"),
            breaking("rule 10: R owners", "read is content with R-1 answers")
                    .foundBy(3)
                    .in(
                            "coordinator/GetDecision",
                            "this.required = required;",
                            "this.required = Math.max(1, required - 1);"),
            breaking(
                            "rule 10: R owners within the deadline, or no answer",
                            "read answers with what it has at the deadline")
                    .foundBy(9)
                    .in(
                            "coordinator/ReadOperation",
                            "then.accept(new ReadOutcome.QuorumNotMet(decision.answers(),"
                                    + " context.settings.readQuorum()));",
                            "then.accept(new ReadOutcome.Answer(decision.merged()));"),
            breaking("rule 36: full owners are no witnesses", "hints for full owners are not asked for")
                    .foundBy(337)
                    .in("handoff/FullOwners", "isAnyFull = settings.isSloppy()", "isAnyFull = next == null"),
            breaking("§2: answers are merged", "read shows the last answer only")
                    .foundBy(3)
                    .in(
                            "coordinator/GetDecision",
                            "answers.put(owner, state);\n        merged = merged.merge(state);",
                            "answers.put(owner, state);\n        merged = state;"));

    private ReadMutants() {}
}
