package dev.stator.cli.local;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodeSlot;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import dev.stator.ring.plan.PlacementPlanner;
import dev.stator.ring.plan.PlanRequest;
import dev.stator.ring.text.CountText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Previews what a manifest changes in a running cluster. Pure.
 *
 * @param joining names of new nodes
 * @param leaving names of nodes that leave
 * @param moves replicas that are copied to another node
 */
record ChangePreview(List<String> joining, List<String> leaving, int moves, int replicas) {

    static ChangePreview of(RingState ring, KeyValueStore store) {
        Map<String, Member> present = new HashMap<>();
        for (Member member : ring.members().values()) {
            if (member.state() != Member.State.LEFT && !ring.removed().contains(member.id())) {
                present.put(member.name(), member);
            }
        }
        List<Member> members = new ArrayList<>();
        List<String> joining = new ArrayList<>();
        for (NodeSlot slot : store.nodes()) {
            Member known = present.remove(slot.name());
            if (known == null) {
                joining.add(slot.name());
            }
            members.add(Member.joining(
                    known == null ? new DiskId(-1, joining.size()) : known.id(), // a new node has no disk ID yet
                    slot.name(),
                    slot.name(),
                    slot.capacityWeight(),
                    known == null ? new Endpoint("127.0.0.1", 1, 1) : known.endpoint()));
        }
        present.values().forEach(member -> members.add(member.withState(Member.State.LEAVING)));
        ring.members().values().stream()
                .filter(member ->
                        member.state() == Member.State.LEFT || ring.removed().contains(member.id()))
                .forEach(members::add);
        RingState wanted = new RingState(
                ring.clusterId(), ring.epoch().next(), ring.factor(), members, ring.placements(), ring.removed());
        return new ChangePreview(
                joining,
                present.keySet().stream().sorted().toList(),
                PlacementPlanner.plan(PlanRequest.from(wanted)).moves(),
                ring.factor() * ring.partitions());
    }

    /** @param replicaBytes the average size of a replica */
    String text(long replicaBytes) {
        List<String> parts = new ArrayList<>();
        if (!joining.isEmpty()) {
            parts.add(String.join(", ", joining) + (joining.size() == 1 ? " joins" : " join"));
        }
        if (!leaving.isEmpty()) {
            parts.add(String.join(", ", leaving) + (leaving.size() == 1 ? " leaves" : " leave"));
        }
        parts.add(
                moves == 0
                        ? "no data moves"
                        : String.format(
                                "%,d of %,d replicas move, about %s",
                                moves, replicas, CountText.bytes(replicaBytes * moves)));
        return String.join("; ", parts);
    }
}
