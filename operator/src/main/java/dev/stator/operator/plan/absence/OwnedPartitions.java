package dev.stator.operator.plan.absence;

import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells which nodes own or join the same partition in any of some rings, by the nodes' names. A lost disk counts for
 * the node that had it. The answers take the same time for any number of partitions.
 */
public final class OwnedPartitions {
    private final Map<String, Integer> numbers = new HashMap<>(); // of the nodes that own a partition
    private final List<BitSet> neighbours = new ArrayList<>(); // by number; a node is its own neighbour
    private final BitSet twice = new BitSet();

    /** @param rings with the same number of partitions */
    public OwnedPartitions(List<RingState> rings) {
        IdentityHashMap<RingState, Map<DiskId, Integer>> known = new IdentityHashMap<>();
        for (int partition = 0; !rings.isEmpty() && partition < rings.get(0).partitions(); partition++) {
            List<Integer> nodes = new ArrayList<>();
            for (RingState ring : rings) {
                Map<DiskId, Integer> disks = known.computeIfAbsent(ring, first -> new HashMap<>());
                Placement placement = ring.placement(partition);
                add(ring, placement.owners(), disks, nodes);
                if (placement.move().isPresent()) {
                    add(ring, placement.newOwners(), disks, nodes);
                }
            }
            for (int node : nodes) {
                nodes.forEach(neighbours.get(node)::set);
            }
        }
    }

    /** Adds the numbers of the owners' nodes to {@code nodes}. */
    private void add(RingState ring, List<DiskId> owners, Map<DiskId, Integer> disks, List<Integer> nodes) {
        int first = nodes.size();
        for (DiskId owner : owners) {
            Integer node = disks.computeIfAbsent(
                    owner, disk -> number(ring.member(disk).orElseThrow().name()));
            if (nodes.lastIndexOf(node) >= first) {
                twice.set(node);
            }
            nodes.add(node);
        }
    }

    private int number(String node) {
        return numbers.computeIfAbsent(node, first -> {
            neighbours.add(new BitSet());
            return neighbours.size() - 1;
        });
    }

    boolean isOwner(String node) {
        return numbers.containsKey(node);
    }

    /** Returns whether the node owns a partition beside the disk that it has lost. */
    boolean isOwnerTwice(String node) {
        return isIn(twice, node);
    }

    boolean share(String one, String other) {
        return isIn(neighboursOf(one), other);
    }

    /** Returns the first candidates that share no partition with an absent node, nor with each other. */
    public List<String> apart(Collection<String> absent, List<String> candidates, int nodesMax) {
        BitSet needed = new BitSet();
        absent.forEach(node -> needed.or(neighboursOf(node)));
        List<String> chosen = new ArrayList<>();
        for (String node : candidates) {
            if (chosen.size() < nodesMax && !isIn(needed, node)) {
                chosen.add(node);
                needed.or(neighboursOf(node));
            }
        }
        return chosen;
    }

    private boolean isIn(BitSet nodes, String node) {
        Integer number = numbers.get(node);
        return number != null && nodes.get(number);
    }

    private BitSet neighboursOf(String node) {
        Integer number = numbers.get(node);
        return number == null ? new BitSet() : neighbours.get(number);
    }
}
