package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Copies of a write and its acknowledgement: PROTOCOL rules 5 and 9, §2. */
@SuppressWarnings("StringConcatToTextBlock") // spaces and line ends count
final class SpreadMutants {
    private static final String SENT_TWICE =
            "if (!isWrittenHere(diskId) && !decision.hasKept(diskId)) {\n                send(diskId, toSend);";

    static final List<Mutant> ALL = List.of(
            breaking("§2: sent once the batch is applied", "send before the batch is applied")
                    .foundBy(5)
                    .in(
                            "coordinator/ReplicaWrites",
                            "        here = records;\n",
                            "        here = records;\n" + "        sendAll(toSend);\n"),
            breaking("rule 9: this store counts after its own fsync", "coordinator counts itself before its fsync")
                    .foundBy(1)
                    .in(
                            "coordinator/ReplicaWrites",
                            "                sendAll(toSend);\n",
                            "                sendAll(toSend);\n                add(context.self());\n"),
            breaking("rule 9: also an ack that changed nothing waits", "coordinator's no-change ack before the fsync")
                    .foundBy(109)
                    .in(
                            "coordinator/ReplicaWrites",
                            "here.sync(progress(toSend));",
                            "Storage.Progress now = progress(toSend); now.applied(); now.durable();"),
            breaking("rule 9: W distinct stores", "ack counts a store twice")
                    .foundBy(4)
                    .in(
                            "coordinator/ReplicaWrites",
                            SENT_TWICE,
                            "if (!isWrittenHere(diskId)) {\n                send(diskId, toSend);")
                    .in(
                            "coordinator/PutDecision",
                            "private final Set<DiskId> kept = new LinkedHashSet<>();",
                            "private final Set<DiskId> kept = new LinkedHashSet<>(); private int times;")
                    .in("coordinator/PutDecision", "        kept.add(diskId);", "        kept.add(diskId); times++;")
                    .in(
                            "coordinator/PutDecision",
                            "kept.contains(diskId) ? 1 : 0;\n        }\n        return count;",
                            "kept.contains(diskId) ? 1 : 0;\n        }\n        return Math.max(count, times);"),
            breaking("rule 9: W of them", "acknowledged with W-1")
                    .foundBy(1)
                    .in(
                            "coordinator/PutDecision",
                            "= ofOldOwners(required, placement, removed);",
                            "= Math.max(1, ofOldOwners(required, placement, removed) - 1);"),
            breaking("rule 5: a replica gets what it lacks, then acks", "need of the whole counts as an ack")
                    .foundBy(2)
                    .in("coordinator/ReplicaWrites", "            send(from, state);", "            add(from);"));

    private SpreadMutants() {}
}
