package dev.stator.operator.plan.status;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.absence.Absences;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.Volume;
import dev.stator.operator.plan.ring.RollbackDecision;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import dev.stator.ring.change.Obstacles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says which nodes serve nothing because their disks are damaged or went back in time (PROTOCOL rule 20), and what to
 * do. An acknowledged write is on W disks. So while fewer than W nodes are quarantined or missing, the others have
 * every write, and a quarantined node may start with an empty disk.
 */
final class QuarantinedNodes {

    private QuarantinedNodes() {}

    static Optional<Hold> hold(KeyValueStore store, Observed seen, Absences absences) {
        List<String> nodes = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        seen.reports()
                .forEach((name, report) -> report.quarantine().ifPresent(why -> {
                    nodes.add(name);
                    reasons.add(name + " is quarantined and serves no requests: " + why);
                }));
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        int missing = seen.ring().map(ring -> missing(ring, absences)).orElse(Integer.MAX_VALUE);
        String what = missing < store.getSpec().replication().writeQuorum()
                ? "The other nodes have every acknowledged write. Let " + nodes.get(0)
                        + " start with an empty disk: kubectl delete pvc " + volume(seen, nodes.get(0))
                        + " --wait=false; kubectl delete pod " + nodes.get(0)
                : "The volume may hold the last copy of acknowledged writes, so keep it. Bring the missing nodes or "
                        + "current disks back. If there are none, let "
                        + nodes.get(0) + " continue with the data on its disk: kubectl annotate kvs "
                        + store.getMetadata().getName() + " " + RollbackDecision.ANNOTATION + "=" + nodes.get(0);
        return Optional.of(Hold.stuck(
                Reason.StoreInDoubt,
                Obstacles.listed(reasons) + ". " + what + ". See \"A quarantined node\" in docs/OPERATIONS.md"));
    }

    /** Returns how many nodes are not known to have all that they should have; all of them while replicas move. */
    private static int missing(RingState ring, Absences absences) {
        boolean isMoving = !Members.beingReplaced(ring).isEmpty()
                || ring.placements().stream().anyMatch(placement -> placement.phase() != Placement.Phase.STABLE);
        return isMoving ? Members.present(ring).size() : absences.impaired().size();
    }

    private static String volume(Observed seen, String node) {
        return seen.volumes().stream()
                .filter(volume -> volume.node().equals(node))
                .map(Volume::name)
                .findFirst()
                .orElse("data-" + node);
    }
}
