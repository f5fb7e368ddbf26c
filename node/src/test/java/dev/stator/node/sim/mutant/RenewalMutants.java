package dev.stator.node.sim.mutant;

import static dev.stator.node.sim.mutant.Mutant.breaking;

import java.util.List;

/** Renewals: PROTOCOL §8. */
final class RenewalMutants {
    static final List<Mutant> ALL = List.of(
            breaking("rule 42: a merge keeps the later expiry", "renewal lost in a merge")
                    .among("RENEWALS")
                    .foundBy(14)
                    .in("version/KeyState", "one.joined(two);", "one.hasBytes() ? one : two;"),
            breaking("rule 42: leaves cover renewed expiries", "renewal in no leaf")
                    .among("RENEWALS")
                    .foundBy(14)
                    .in("version/LeafSum", "if (version.sibling().isRenewed()) {", "if (false) {"),
            breaking("rule 43: a full disk asks the other owners", "renewal destroyed by a full disk")
                    .among("RENEWALS")
                    .foundBy(558)
                    .in("antientropy/LaterExpiries", "dots.add(version.dot())", "dots.remove(version.dot())"));

    private RenewalMutants() {}
}
