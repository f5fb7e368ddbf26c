package dev.stator.ring.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the first owner of each partition, which coordinates its requests. This is the last step of a plan. Each node
 * should be first for a part of the Q partitions that follows its weight, as far as it owns so many. Changing the order
 * moves no data.
 *
 * <p>Chains of steps balance the first places, as in {@link RepairPaths}. A step gives the first place of a partition
 * to another of its owners.
 */
final class FirstOwners {
    private static final int NONE = -1;

    private final Draft draft;
    private final int nodes;
    private final int[] firsts; // per node, the number of partitions in which it is first
    private final int[] parent;

    private FirstOwners(Draft draft) {
        this.draft = draft;
        nodes = draft.cluster().size();
        firsts = new int[nodes];
        parent = new int[nodes];
        for (int partition = 0; partition < draft.partitions(); partition++) {
            firsts[draft.owner(draft.firstSlot(partition))]++;
        }
    }

    /** Puts the remaining owners back into their present places, then balances the first places. */
    static void assign(Draft draft) {
        stayInPlace(draft);
        double[] target = targets(draft);
        int[] least = new int[target.length];
        int[] most = new int[target.length];
        for (int node = 0; node < target.length; node++) {
            least[node] = (int) Math.floor(target[node] + 1e-9);
            most[node] = (int) Math.ceil(target[node] - 1e-9);
        }
        FirstOwners roles = new FirstOwners(draft);
        roles.balance(most); // now no node is above its target, where that is possible
        roles.balance(least); // and no node is below
    }

    private static void stayInPlace(Draft draft) {
        for (int slot = 0; slot < draft.slots(); slot++) {
            int first = draft.firstSlot(draft.partitionOf(slot));
            for (int other = first; other < first + draft.factor(); other++) {
                if (other != slot && draft.owner(other) == draft.present(slot)) {
                    draft.swap(slot, other);
                    break;
                }
            }
        }
    }

    /**
     * Returns each node's share of Q by weight, limited by the partitions that it owns. The other nodes get the rest.
     */
    static double[] targets(Draft draft) {
        Cluster cluster = draft.cluster();
        List<Integer> byRoom = IntStream.range(0, cluster.size())
                .boxed()
                .sorted(Comparator.comparingDouble(node -> (double) draft.load(node) / cluster.weight(node)))
                .toList();
        double[] target = new double[cluster.size()];
        double left = draft.partitions();
        double weights =
                IntStream.range(0, cluster.size()).mapToLong(cluster::weight).sum();
        for (int node : byRoom) {
            target[node] = Math.min(draft.load(node), left * cluster.weight(node) / weights);
            left -= target[node];
            weights -= cluster.weight(node);
        }
        return target;
    }

    /** Follows chains from nodes above the level to nodes below it, while there are any. */
    private void balance(int[] level) {
        boolean progress = true;
        while (progress) {
            progress = false;
            int[][] led = led();
            for (int end : search(level, led)) {
                progress |= run(end, level, led);
            }
        }
    }

    /** The partitions in which each node is first. */
    private int[][] led() {
        int[][] led = new int[nodes][];
        for (int node = 0; node < nodes; node++) {
            led[node] = new int[firsts[node]];
        }
        int[] next = new int[nodes];
        for (int partition = 0; partition < draft.partitions(); partition++) {
            int node = draft.owner(draft.firstSlot(partition));
            led[node][next[node]++] = partition;
        }
        return led;
    }

    /** Returns the nodes below the level that the shortest chains reach. {@link #parent} holds the path to each. */
    private List<Integer> search(int[] level, int[][] led) {
        Arrays.fill(parent, NONE);
        int[] queue = new int[nodes];
        int tail = 0;
        for (int node = 0; node < nodes; node++) {
            if (firsts[node] > level[node]) {
                parent[node] = node;
                queue[tail++] = node;
            }
        }
        List<Integer> ends = new ArrayList<>();
        int head = 0;
        while (head < tail && ends.isEmpty()) {
            int ring = tail;
            for (; head < ring; head++) {
                for (int partition : led[queue[head]]) {
                    int first = draft.firstSlot(partition);
                    for (int slot = first + 1; slot < first + draft.factor(); slot++) {
                        int heir = draft.owner(slot);
                        if (parent[heir] == NONE) {
                            parent[heir] = queue[head];
                            queue[tail++] = heir;
                        }
                    }
                }
            }
            for (int i = ring; i < tail; i++) {
                if (firsts[queue[i]] < level[queue[i]]) {
                    ends.add(queue[i]);
                }
            }
        }
        return ends;
    }

    /**
     * Follows chains along the path to this node, until one of its steps is used up. Returns whether any chain was
     * complete.
     */
    private boolean run(int end, int[] level, int[][] led) {
        List<Integer> way = new ArrayList<>();
        way.add(end);
        for (int node = end; parent[node] != node; node = parent[node]) {
            way.add(0, parent[node]);
        }
        int steps = way.size() - 1;
        int[] next = new int[steps];
        int[] slots = new int[steps];
        boolean ran = false;
        while (firsts[way.get(0)] > level[way.get(0)] && firsts[end] < level[end]) {
            for (int step = 0; step < steps; step++) {
                int[] partitions = led[way.get(step)];
                slots[step] = NONE;
                while (next[step] < partitions.length && slots[step] == NONE) {
                    slots[step] = slotOfHeir(partitions[next[step]++], way.get(step), way.get(step + 1));
                }
                if (slots[step] == NONE) {
                    return ran;
                }
            }
            for (int slot : slots) { // a partition has one first, so the steps are in different ones
                draft.swap(slot, draft.firstSlot(draft.partitionOf(slot)));
            }
            firsts[way.get(0)]--;
            firsts[end]++;
            ran = true;
        }
        return ran;
    }

    /**
     * Returns the slot of the next first owner, if the node is first in the partition and the other one owns it too.
     */
    private int slotOfHeir(int partition, int node, int heir) {
        int first = draft.firstSlot(partition);
        if (draft.owner(first) == node) {
            for (int slot = first + 1; slot < first + draft.factor(); slot++) {
                if (draft.owner(slot) == heir) {
                    return slot;
                }
            }
        }
        return NONE;
    }
}
