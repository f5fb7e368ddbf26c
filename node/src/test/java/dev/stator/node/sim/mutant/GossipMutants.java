package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Members and their generations: PROTOCOL §4. */
final class GossipMutants {
    static final List<Mutant> ALL = List.of(
            breaking("§4: a suspected node refutes the suspicion", "refutation missing")
                    .foundBy(2)
                    .in(
                            "membership/GenerationKeeper",
                            "                self.announce(own.refuted(heard));\n            }\n            case",
                            "            }\n            case"),
            breaking("§4: the later life overrides", "order of lives ignored")
                    .foundBy(1)
                    .in(
                            "message/MemberRecord",
                            "Comparator.comparing(MemberRecord::generation)\n"
                                    + "            .thenComparingLong(MemberRecord::refutation)",
                            "Comparator.comparingLong(MemberRecord::refutation)"));

    private GossipMutants() {}
}
