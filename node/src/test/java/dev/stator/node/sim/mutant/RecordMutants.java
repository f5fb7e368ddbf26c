package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Read-modify-write of a key: PROTOCOL rule 4. */
@SuppressWarnings("StringConcatToTextBlock") // spaces and line ends count
final class RecordMutants {
    static final List<Mutant> ALL = List.of(
            breaking("rule 4: later requests start from the newest pending state", "no key serialisation")
                    .foundBy(6)
                    .in(
                            "record/Records",
                            "        Pending newest = pending.get(key);\n        if (newest != null) {",
                            "        Pending newest = pending.get(key);\n"
                                    + "        if (newest == null && newest != null) {"),
            breaking("rule 4: a key with a read in flight is taken", "takers that waited start from one state")
                    .foundBy(17)
                    .in("record/Records", "if (!takeAtOnce(key, waiter)) {", "if (waiter != null) {"),
            breaking("rule 4: a local read error is never empty", "read error = empty")
                    .foundBy(9)
                    .in(
                            "record/DiskReads",
                            "reader.failed(failed.reason());",
                            "reader.found(dev.stator.node.version.StoredRecord.ABSENT);"),
            breaking("rule 4: readers see applied batches only", "cache filled before the batch is applied")
                    .foundBy(4)
                    .in(
                            "record/Records",
                            "        mine.newest = record;\n",
                            "        mine.newest = record;\n        cache.put(key, record);\n"),
            breaking("rule 4: the cache holds what is applied", "cache keeps the record before the last")
                    .foundBy(3)
                    .in(
                            "record/Records",
                            "                cache.put(key, record);\n            } else if (!isDropped) {",
                            "                if (cache.any(key) == null) cache.put(key, record);\n"
                                    + "            } else if (!isDropped) {"));

    private RecordMutants() {}
}
