package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Lists of keys: API, "Lists of keys", and PROTOCOL §5. */
final class ListMutants {
    private static final String EVERY_KEY = "a list has every key that existed when it began";
    private static final String LISTS = "lists";

    static final List<Mutant> ALL = List.of(
            breaking(EVERY_KEY, "list takes the first answer")
                    .foundBy(36)
                    .among(LISTS)
                    .in("listing/StretchDecision", "answers.size() >= required", "!answers.isEmpty()"),
            breaking(EVERY_KEY, "list skips the rest of a stretch")
                    .foundBy(22)
                    .among(LISTS)
                    .in(
                            "listing/PageOperation",
                            "stretch.upTo().map(this::behind)",
                            "Optional.<KeysQuery.Place>empty()"),
            breaking("§5: one owner answers only if all have sent equal leaves", "list since a time ignores leaves")
                    .foundBy(72)
                    .among(LISTS)
                    .in("listing/LeafAgreement", "differing.set(leaf);", ""),
            breaking("§5: at least R owners have sent leaves", "list since a time ignores silent owners")
                    .foundBy(2251)
                    .among(LISTS)
                    .in("listing/LeafComparison", "sums.size() == owners.size()", "!sums.isEmpty()"),
            breaking("rule 4: one shard writes a key", "list has a damaged record repaired by its own shard")
                    .foundBy(47)
                    .among("DAMAGE")
                    .in("kernel/Shard", "key -> damageReport.accept(key)", "antiEntropy::repair"));

    private ListMutants() {}
}
