package dev.stator.operator.plan;

import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.ring.DiskId;
import dev.stator.ring.Location;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Picks the pods that are replaced together. No partition has two of them as owners. */
final class RestartGroup {
    /** The others keep writes for the pods that are away: with a tenth away, each keeps a ninth of its own load. */
    private static final int NODES_PER_POD_AWAY = 10;

    private RestartGroup() {}

    /** Returns how many pods may be away together. */
    static int podsMax(RingState ring) {
        return Math.max(1, Members.present(ring).size() / NODES_PER_POD_AWAY);
    }

    /**
     * Returns the first pod, and others that may be away with it. Pods of its zone come before all others, since owners
     * are in different zones where that is possible.
     *
     * @param pods at least one, the most urgent first
     */
    static List<NodePod> of(RingState ring, List<NodePod> pods, int podsMax) {
        Map<String, String> zones = new HashMap<>();
        Map<String, BitSet> partitions = new HashMap<>();
        for (Member member : ring.members().values()) {
            if (member.state() != Member.State.LEFT) {
                zones.put(member.name(), Location.of(member.zone()).zone());
            }
        }
        for (int partition = 0; partition < ring.partitions(); partition++) {
            Placement placement = ring.placements().get(partition);
            for (DiskId owner : placement.writers()) {
                Optional<Member> member = ring.member(owner);
                if (member.isPresent()) {
                    partitions
                            .computeIfAbsent(member.get().name(), name -> new BitSet())
                            .set(partition);
                }
            }
        }
        String zone = zones.getOrDefault(pods.get(0).name(), "");
        List<NodePod> nearest = new ArrayList<>(pods);
        nearest.sort(
                Comparator.comparing(pod -> !zones.getOrDefault(pod.name(), "").equals(zone)));
        List<NodePod> group = new ArrayList<>();
        BitSet lacking = new BitSet(); // partitions with an owner in the group
        for (NodePod pod : nearest) {
            BitSet owned = partitions.getOrDefault(pod.name(), new BitSet());
            if (group.size() < podsMax && !owned.intersects(lacking)) {
                group.add(pod);
                lacking.or(owned);
            }
        }
        return List.copyOf(group);
    }
}
