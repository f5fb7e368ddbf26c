package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Rings and fences: PROTOCOL §3 and §4. */
@SuppressWarnings("StringConcatToTextBlock") // spaces and line ends count
final class RingMutants {
    static final List<Mutant> ALL = List.of(
            breaking("§3: a replica answers STALE_EPOCH to another placement", "no fence")
                    .foundBy(1)
                    .in(
                            "replica/Replica",
                            "if (request.fence().placementVersion() != placement.version()) {",
                            "if (request.fence().placementVersion() < 0) {")
                    .in(
                            "replica/Replica",
                            "|| view.placementOf(request.key()).version() != request.fence().placementVersion();",
                            ";"),
            breaking("§3: a replica that is behind pulls the ring first", "replica serves what is ahead of it")
                    .foundBy(4)
                    .in(
                            "replica/Replica",
                            "if (now == null || request.fence().epoch() > now.ring().epoch().number()) {",
                            "if (now == null) {"),
            breaking("§3: no node returns to an older ring", "epoch regress accepted")
                    .foundBy(2)
                    .in(
                            "kernel/RingKeeper",
                            "if (newest != null && newest.epoch().isAfter(next.epoch())) {",
                            "if (newest != null && newest == next) {")
                    .in(
                            "kernel/RingKeeper",
                            "if (ring == null || next.epoch().isAfter(ring.epoch())) {",
                            "if (true) {"),
            breaking("§3: a ring is durable before it is in force", "ring in force before it is durable")
                    .foundBy(1)
                    .in(
                            "kernel/RingKeeper",
                            "        saving = next;\n",
                            "        saving = next;\n        publish(next);\n"),
            breaking("§4: a ring of another cluster is refused", "no cluster check on rings")
                    .foundBy(9)
                    .in(
                            "kernel/RingKeeper",
                            "if (!next.clusterId().equals(settings.clusterId())) {",
                            "if (next.clusterId().isEmpty()) {"),
            breaking("§3: nodes gossip the epoch and pull it from each other", "no node announces its ring")
                    .foundBy(186)
                    .in(
                            "kernel/RingKeeper",
                            "        if (!member.equals(self)) {",
                            "        if (member.equals(self)) {")
                    .in(
                            "kernel/PeerStatus",
                            "        ringKeeper.receive(member, new RingMessage.Announce(ring.epoch(),"
                                    + " ring.hash()));\n",
                            ""));

    private RingMutants() {}
}
