package dev.stator.node.sim.mutant;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;
import java.util.stream.Stream;

/** All mutants. */
final class Mutants {
    static final String MODULE = "dev.stator.node";

    static final List<Mutant> ALL = Stream.of(
                    NamingMutants.ALL,
                    VersionMutants.ALL,
                    RecordMutants.ALL,
                    RunMutants.ALL,
                    WriteMutants.ALL,
                    PatchMutants.ALL,
                    RenewalMutants.ALL,
                    SpreadMutants.ALL,
                    ReadMutants.ALL,
                    ListMutants.ALL,
                    ReplicaMutants.ALL,
                    RingMutants.ALL,
                    HandoffMutants.ALL,
                    GossipMutants.ALL,
                    PurgeMutants.ALL,
                    LinkMutants.ALL,
                    WireMutants.ALL)
            .flatMap(List::stream)
            .toList();

    private Mutants() {}
}
