package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Linked stores: PROTOCOL §6. Their seeds are those of {@code FarStores}. */
final class LinkMutants {
    private static final String HELD = "rule 28: every owner everywhere has held the tombstone";

    static final List<Mutant> ALL = List.of(
            breaking(HELD, "linked store purges alone")
                    .foundBy(2)
                    .in("link/Links", "new ArrayList<>(context.links.values());", "new ArrayList<>();"),
            breaking(HELD, "linked owner that lacks the key counts")
                    .foundBy(1)
                    .in(
                            "antientropy/TombstoneAnswer",
                            "return isSame;",
                            "return isSame || own.isAbsent() && question.step() == PurgeStep.HOLD;"),
            breaking(HELD, "linked round goes on during a move")
                    .foundBy(7)
                    .in("link/OwnerAnswers", "placement.move().isEmpty()", "true"),
            breaking(HELD, "linked owner that is away counts")
                    .foundBy(11)
                    .in(
                            "link/OwnerAnswers",
                            "return new LinkReply.Failed(\"an owner is unreachable, or has different links\");",
                            ""),
            breaking("rule 24: a node answers when W owners hold the states", "run is acknowledged before its fsync")
                    .foundBy(1)
                    .in("replica/RunMerge", "then = this::answered;", "then = reply -> {}; answer.accept(outcome);"),
            breaking("rule 29: no old data returns", "linked store comes back from a backup")
                    .foundBy(2)
                    .in("link/LinkDecision", "return other.sweep() < store.sweep() - 1;", "return false;"),
            breaking("rule 26: each owner compares", "linked stores never compare")
                    .foundBy(1)
                    .in("compare/Sums", "!(isOneWay && isEmptyHere(part))", "!isOneWay"));

    private LinkMutants() {}
}
