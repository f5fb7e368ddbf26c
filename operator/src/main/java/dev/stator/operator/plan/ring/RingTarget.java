package dev.stator.operator.plan.ring;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.Replication;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import dev.stator.ring.change.Limits;
import dev.stator.ring.change.Target;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Describes what the ring of a running store should become, by the resource and the reports of its nodes. */
final class RingTarget {
    private RingTarget() {}

    static Limits limits(KeyValueStore store) {
        Replication replication = store.getSpec().replication();
        return new Limits(replication.readQuorum(), replication.writeQuorum());
    }

    /**
     * @param weights of the nodes that the store shall have, by name
     * @param zones their failure domains, as far as they are known
     */
    static Target of(
            SortedMap<String, Integer> weights,
            Map<String, String> zones,
            KeyValueStore store,
            Observed seen,
            RingState ring,
            RingDecision.EndpointOf endpoints) {
        List<Target.Node> nodes = new ArrayList<>();
        weights.forEach((name, weight) -> {
            Optional<Target.Disk> disk = Optional.ofNullable(seen.reports().get(name))
                    .flatMap(report -> Optional.ofNullable(zones.get(name))
                            .map(zone -> new Target.Disk(report.diskId(), zone, endpoints.of(name))));
            nodes.add(new Target.Node(name, weight, disk));
        });
        return new Target(
                nodes,
                lost(weights.keySet(), seen, ring),
                ForcedRemoval.of(store, Optional.of(ring)).pending());
    }

    /**
     * Returns the disk IDs of leaving nodes that run on another disk. For nodes that stay, the planner finds them
     * itself.
     */
    private static Set<DiskId> lost(Set<String> wanted, Observed seen, RingState ring) {
        Set<DiskId> reported =
                seen.reports().values().stream().map(NodeReport::diskId).collect(Collectors.toSet());
        Set<DiskId> lost = new HashSet<>();
        for (Member member : Members.present(ring)) {
            if (!wanted.contains(member.name())
                    && seen.reports().containsKey(member.name())
                    && !reported.contains(member.id())) {
                lost.add(member.id());
            }
        }
        return lost;
    }
}
