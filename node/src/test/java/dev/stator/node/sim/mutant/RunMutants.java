package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Runs of records: PROTOCOL §3 and rule 4. Their seeds are those of {@code RunRaces}. */
final class RunMutants {
    private static final String CHANGED = "rule 4: a scan says nothing of a key that is pending or changes";

    static final List<Mutant> ALL = List.of(
            breaking(CHANGED, "run overwrites a later write")
                    .foundBy(1)
                    .in("record/ScannedArc", " || changed.contains(key)) {", ") {"),
            breaking(CHANGED, "run misses a write that was pending")
                    .foundBy(1)
                    .in("record/Records", "pending.keySet().forEach(scanned::changed);", ""),
            breaking(CHANGED, "run misses a purge")
                    .foundBy(1)
                    .in(
                            "record/Records",
                            "scans.get(i).changed(key);",
                            "if (change instanceof Change.Put) scans.get(i).changed(key);"),
            breaking(CHANGED, "run misses the drop of its partition")
                    .foundBy(1)
                    .in("record/Records", "scans.forEach(scanned -> scanned.dropped(span));", ""),
            breaking(CHANGED, "run misses a drop that was pending")
                    .foundBy(1)
                    .in("record/Records", "dropping.forEach(scanned::dropped);", ""),
            breaking("rule 4: a key with a read in flight is taken", "takers do not wait for each other's read")
                    .foundBy(1)
                    .in("record/Records", "if (queue != null) {", "if (queue == null && queue != null) {"),
            breaking("rule 4: an unreadable record is never empty", "run takes keys behind its scan for absent")
                    .foundBy(1)
                    .in("record/ScannedArc", "upTo = page.resumeAfter().orElse(null);", ""),
            breaking("rule 9: a write is acknowledged after its fsync", "run is durable before a crash takes it")
                    .foundBy(2)
                    .in(
                            "record/Records",
                            "companion.applied(key);",
                            "companion.applied(key); if (!isUsed) progress.durable();"));

    private RunMutants() {}
}
