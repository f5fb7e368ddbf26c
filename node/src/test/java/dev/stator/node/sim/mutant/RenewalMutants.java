package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Renewals: PROTOCOL §8. Too few seeds break rule 43 for a hunt, so {@code RenewalStoriesTest} guards it. */
final class RenewalMutants {
    static final List<Mutant> ALL = List.of(
            breaking("rule 42: a merge keeps the later expiry", "renewal lost in a merge")
                    .among("RENEWALS")
                    .foundBy(29)
                    .in("version/KeyState", "one.joined(two);", "one.hasBytes() ? one : two;"),
            breaking("rule 42: leaves cover renewed expiries", "renewal in no leaf")
                    .among("RENEWALS")
                    .foundBy(29)
                    .in("version/LeafSum", "if (version.sibling().isRenewed()) {", "if (false) {"));

    private RenewalMutants() {}
}
