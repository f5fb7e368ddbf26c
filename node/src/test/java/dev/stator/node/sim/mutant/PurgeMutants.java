package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Purges: PROTOCOL rules 14 to 16. */
@SuppressWarnings("StringConcatToTextBlock") // spaces and line ends count
final class PurgeMutants {
    private static final String SILENT = "!isAnyMissing && isPlacementStill()";

    private static final String DURABLY_GONE = "records.sync(Storage.Progress.whenDurable(() -> drain.gone(born)));";

    static final List<Mutant> ALL = List.of(
            breaking("rule 14: purged by proof, not by age", "purge by age")
                    .foundBy(19)
                    .in("antientropy/PurgeDecision", "            return AGREE;\n", "            return PURGE;\n")
                    .in("antientropy/PurgeDecision", "return drained >= sweepNeeded(agreed);", "return true;")
                    .in("antientropy/Tombstones", "same.removeIf(key -> objections.contains(key.key()));", "")
                    .in("antientropy/OtherOwners", SILENT, "isPlacementStill()"),
            breaking("rule 14: every member has drained", "purge by owners only")
                    .foundBy(67)
                    .in("antientropy/PurgeDecision", "return drained >= sweepNeeded(agreed);", "return true;"),
            breaking("rule 14: all owners agree", "purge though an owner objects")
                    .foundBy(993)
                    .in("antientropy/Tombstones", "same.removeIf(key -> objections.contains(key.key()));", ""),
            breaking("rule 14: all owners agree", "purge though an owner is silent")
                    .foundBy(180)
                    .among("PURGE_RACES")
                    .in("antientropy/OtherOwners", SILENT, "isPlacementStill()"),
            breaking("rule 14: all owners hold the same tombstones", "purge of what has changed meanwhile")
                    .foundBy(195)
                    .among("PURGE_RACES")
                    .in(
                            "antientropy/Tombstones",
                            "if (LeafSum.of(key.key(), record.state()).equals(key.sum()) &&",
                            "if (!record.state().isAbsent() &&")
                    .in(
                            "antientropy/Tombstones",
                            "owners.placement()) == PurgeDecision.PURGE) {",
                            "owners.placement()) != null) {"),
            breaking("rule 15: nothing older than 10 s arrives", "purge without message age")
                    .foundBy(1843)
                    .in("wire/MessageCodec", "return type >= FIRST && type < ANNOUNCE;", "return false;")
                    .in("wire/RequestAge", "return ageMillis > 0 && ", "return ageMillis < 0 && "),
            breaking("rule 14: each deletion is synced", "drained before the deletion's fsync")
                    .foundBy(539)
                    .among("PURGE_RACES")
                    .in("handoff/HintBook", DURABLY_GONE, "drain.gone(born);"),
            breaking("rule 14: once every hint is gone", "drained though hints are left")
                    .foundBy(318)
                    .in(
                            "handoff/HintDrain",
                            "return oldest == null ? ripe : Math.min(ripe, oldest.getKey());",
                            "return ripe;"),
            breaking("rule 14: once every hint is gone", "hint that could not be read is never counted off")
                    .foundBy(427)
                    .in(
                            "handoff/HintBook",
                            "if (unread.remove(key)) {",
                            "if (unread.isEmpty() && unread.remove(key)) {"),
            breaking("rule 14: a merged hint counts from its oldest part", "merged hint counts from its newest part")
                    .foundBy(67)
                    .in(
                            "handoff/HintBook",
                            "long born = isNone(before) ? drain.adopted() : before.mark().born();",
                            "long born = drain.adopted();"),
            breaking("rule 14: a node keeps the sweep number that it adopted", "sweep number forgotten by a restart")
                    .foundBy(318)
                    .among("PURGE_RACES")
                    .in(
                            "kernel/NotedSweep",
                            "then.accept(value.isPresent() ? new ByteSource(value.get()).varint() : 0)",
                            "then.accept(value.isPresent() ? 0 : 0)"),
            breaking("rule 16: under the proof of rule 14", "prune without proof")
                    .foundBy(98)
                    .in(
                            "antientropy/PruneDecision",
                            "return PurgeDecision.isDrained(watched.agreement(), drained) ? PRUNE : WAIT;",
                            "return PRUNE;")
                    .in("antientropy/PruneDecision", "            return AGREE;\n", "            return PRUNE;\n"),
            breaking("rule 16: all owners know the entry", "prune though an owner objects")
                    .foundBy(242)
                    .among("PURGE_RACES")
                    .in(
                            "antientropy/ClockPruning",
                            "isRefused |= !objected.isEmpty()",
                            "isRefused |= objected == null"),
            breaking("§5: every hint is born COUNTED", "hint born BEST_EFFORT")
                    .foundBy(49)
                    .in(
                            "handoff/HintBook",
                            "return after.withMark(new Mark.Hint(born, 0));",
                            "return after.withMark(new Mark.Hint(born, 1));"),
            breaking("§5: proof of W owners", "hint BEST_EFFORT with one owner less")
                    .foundBy(98)
                    .in(
                            "handoff/HintDelivery",
                            "return count(placement.owners()) >= Math.min(writeQuorum, old)\n"
                                    + "                && count(placement.newOwners()) >= Math.min(writeQuorum, next);",
                            "return count(placement.owners()) >= writeQuorum - 1;"));

    private PurgeMutants() {}
}
