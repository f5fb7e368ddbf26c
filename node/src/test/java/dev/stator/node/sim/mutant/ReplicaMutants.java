package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Replicas: PROTOCOL rules 4, 5, 9 and 13. */
@SuppressWarnings("StringConcatToTextBlock") // spaces and line ends count
final class ReplicaMutants {
    private static final String ON_APPLIED = "        public void applied() {}\n";

    static final List<Mutant> ALL = List.of(
            breaking("rule 9: a store counts once it holds it durably", "fsync skipped")
                    .foundBy(1)
                    .in(
                            "replica/Replica",
                            ON_APPLIED,
                            "        public void applied() {\n"
                                    + "            answer.accept(new Reply.Kept(request.id()));\n"
                                    + "        }\n"),
            breaking("rule 9: an ack that changed nothing waits for an fsync", "no-change ack before the fsync")
                    .foundBy(3)
                    .in(
                            "replica/Replica",
                            "if (record.keeps(merged)) {\n                into.sync(this);",
                            "if (record.keeps(merged)) {\n"
                                    + "                answer.accept(new Reply.Kept(request.id()));"),
            breaking("rule 4: a replica that cannot read neither writes nor acks", "replica acks what it cannot merge")
                    .foundBy(4)
                    .in(
                            "replica/Replica",
                            "writes no more. */\n"
                                    + "        @Override\n"
                                    + "        public void failed(String reason) {\n"
                                    + "            refuse(request, Reply.Reason.READ_ERROR, answer);",
                            "writes no more. */\n        @Override\n        public void failed(String reason) {\n"
                                    + "            answer.accept(new Reply.Kept(request.id()));"),
            breaking("rule 10: an error counts for nothing", "replica that cannot read says that it has nothing")
                    .foundBy(11)
                    .in(
                            "replica/Replica",
                            "() -> refuse(request, Reply.Reason.READ_ERROR, answer)",
                            "() -> answer.accept(request instanceof Request.Read"
                                    + " ? new Reply.State(request.id(), KeyState.EMPTY)"
                                    + " : new Reply.Refused(request.id(), Reply.Reason.READ_ERROR, 0))"),
            breaking("rule 4: an ask that cannot be read is no answer", "ask that cannot be read is answered empty")
                    .foundBy(9)
                    .in(
                            "replica/Replica",
                            "() -> refuse(request, Reply.Reason.READ_ERROR, answer)",
                            "() -> answer.accept(request instanceof Request.Ask"
                                    + " ? new Reply.State(request.id(), KeyState.EMPTY)"
                                    + " : new Reply.Refused(request.id(), Reply.Reason.READ_ERROR, 0))"),
            breaking("rule 11: nothing overwrites", "replica overwrites")
                    .foundBy(6)
                    .in("replica/Replica", "merged = record.state().merge(state);", "merged = state;"),
            breaking("rule 5: a replica that lacks bytes says so", "replica keeps versions without their bytes")
                    .foundBy(2)
                    .in("replica/Replica", "} else if (merged.isWhole()) {", "} else if (merged != null) {"),
            breaking("rule 13: merges are never limited", "sibling limit on replica puts")
                    .foundBy(1857)
                    .among("REFUSALS")
                    .in(
                            "kernel/Shard",
                            "new Replica(\n                config.self(),",
                            "new Replica(\n                config.self(), config.maxSiblings(),")
                    .in(
                            "replica/Replica",
                            "public Replica(\n            DiskId self,",
                            "private final int siblingsMax;\n    public Replica(DiskId self, int siblingsMax,")
                    .in(
                            "replica/Replica",
                            "        this.self = self;",
                            "        this.self = self;\n        this.siblingsMax = siblingsMax;")
                    .in(
                            "replica/Replica",
                            "            if (record.keeps(merged)) {",
                            "            if (merged.values().size() > siblingsMax) {\n"
                                    + "                refuse(request, Reply.Reason.DAMAGED, answer);\n"
                                    + "            } else if (record.keeps(merged)) {"),
            breaking("§2: \"the same\" only for the same digest", "replica always says that it has the same")
                    .foundBy(3)
                    .in("replica/Replica", "if (request.digest() == state.digest()) {", "if (state != null) {"));

    private ReplicaMutants() {}
}
