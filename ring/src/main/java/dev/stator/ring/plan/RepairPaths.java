package dev.stator.ring.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Brings every node to its quota where no direct step is left. A chain of steps leads from a node with one replica too
 * many to a node with one too few; the nodes in between keep their number of replicas.
 *
 * <pre>
 *   a has one too many, d one too few, but d cannot take any of a's partitions:
 *
 *   partition 7:   a → b      b may own 7 in a's place
 *   partition 3:   b → d      and d may own 3 in b's place; b keeps its number of replicas
 * </pre>
 *
 * <p>This is a flow from surplus to deficit in which every step keeps the spread, so the theorems about flows hold. As
 * long as any table meets all quotas, there is a chain (Ford and Fulkerson). And if the first draft moves nothing and
 * every chain is the cheapest that there is at its time, then the last draft has the fewest moves of all tables
 * (successive shortest paths): no cycle of steps can save a move, since it would have made an earlier chain cheaper.
 *
 * <p>One search serves many chains (Dinic): {@link CheapestPaths} labels the nodes with costs; among the steps that lie
 * on cheapest ways, nodes are put into layers by their distance; then chains run from layer to layer until none
 * reaches an end.
 */
final class RepairPaths {
    private static final int NONE = -1;

    private final Draft draft;
    private final OwnerSlots holdings;
    private final CheapestPaths cheapestPaths;
    private final int[] layerOf;
    private final List<Map<Integer, Pool>> layers = new ArrayList<>(); // nodes that may still lead to an end, by label
    private final int[] next; // per node its next step: 0 is a trade, i the slot i - 1
    private final List<Step> taken = new ArrayList<>(); // of the chain being run, the last first

    private RepairPaths(Draft draft, OwnerSlots holdings, CheapestPaths cheapestPaths) {
        this.draft = draft;
        this.holdings = holdings;
        this.cheapestPaths = cheapestPaths;
        layerOf = new int[draft.vacant() + 1];
        next = new int[draft.vacant() + 1];
        Arrays.fill(layerOf, NONE);
    }

    /** Makes all repairs that cost no move, in a draft without moves. */
    static void repairWithoutMoves(Draft draft) {
        repair(draft, 0);
    }

    /** Repairs everything and returns the cost in moves. Each chain costs as much as the cheapest path at its time. */
    static int repair(Draft draft) {
        int cost = repair(draft, Integer.MAX_VALUE);
        for (int node = 0; node <= draft.vacant(); node++) {
            if (draft.surplus(node) != 0) {
                throw new IllegalStateException("node " + node + " of " + draft.vacant() + " holds " + draft.load(node)
                        + " replicas, not its quota of " + draft.quota(node));
            }
        }
        return cost;
    }

    private static int repair(Draft draft, int costMax) {
        int cost = 0;
        boolean progress = draft.hasSurplus();
        while (progress) {
            OwnerSlots holdings = new OwnerSlots(draft);
            RepairPaths repairPaths = new RepairPaths(draft, holdings, new CheapestPaths(draft, holdings, costMax));
            int ran = repairPaths.cheapestPaths.leadSomewhere() ? repairPaths.run() : 0;
            cost += ran * repairPaths.cheapestPaths.leastCost();
            progress = ran > 0 && draft.hasSurplus();
        }
        return cost;
    }

    /** Follows chains until none reaches an end, and returns the number of those that did. */
    private int run() {
        List<Integer> sources = layOut();
        int ran = 0;
        for (int source : sources) {
            while (draft.surplus(source) > 0 && extend(source)) {
                taken.clear();
                ran++;
            }
        }
        return ran;
    }

    /** Puts the nodes into layers, up to the first layer with an end. Returns the nodes of layer 0. */
    private List<Integer> layOut() {
        Map<Integer, Pool> unseen = new HashMap<>();
        List<Integer> sources = new ArrayList<>();
        for (int node = 0; node <= draft.vacant(); node++) {
            if (draft.surplus(node) > 0 && cheapestPaths.cost(node) == 0) {
                layerOf[node] = 0;
                sources.add(node);
            } else if (cheapestPaths.reach(node)) {
                pool(unseen, node).add(node);
            }
        }
        layers.add(new HashMap<>());
        List<Integer> layer = sources;
        while (!layer.isEmpty() && layer.stream().noneMatch(this::isEnd)) {
            int number = layers.size();
            List<Integer> further = new ArrayList<>();
            layers.add(new HashMap<>());
            for (int node : layer) {
                for (int i = 0; i <= holdings.count(node); i++) {
                    for (int taker = taker(node, i, unseen); taker != NONE; taker = taker(node, i, unseen)) {
                        pool(unseen, taker).remove(taker);
                        layerOf[taker] = number;
                        pool(layers.get(number), taker).add(taker);
                        further.add(taker);
                    }
                }
            }
            layer = further;
        }
        return sources;
    }

    private Pool pool(Map<Integer, Pool> pools, int node) {
        return pools.computeIfAbsent(cheapestPaths.cost(node), cost -> Pool.noneOf(draft.cluster()));
    }

    private boolean isEnd(int node) {
        return draft.deficit(node) > 0 && cheapestPaths.cost(node) == cheapestPaths.leastCost();
    }

    /** Follows a chain from this node to an end. Returns false if no path is left. */
    private boolean extend(int node) {
        int layer = layerOf[node];
        if (layer == layers.size() - 1) {
            return isEnd(node);
        }
        for (; next[node] <= holdings.count(node); next[node]++) {
            int i = next[node];
            int before = taken.size();
            for (int taker = taker(node, i, layers.get(layer + 1));
                    taker != NONE;
                    taker = taker(node, i, layers.get(layer + 1))) {
                if (!extend(taker)) {
                    pool(layers.get(layer + 1), taker).remove(taker);
                } else if (take(new Step(node, slot(node, i), taker))) {
                    return true;
                } else {
                    undo(before); // steps that are possible one by one may exclude each other where they meet in a
                    // partition
                    break;
                }
            }
        }
        return false;
    }

    private boolean take(Step step) {
        if (!step.isPossible(draft)) {
            return false;
        }
        step.take(draft);
        taken.add(step);
        return true;
    }

    private void undo(int downTo) {
        while (taken.size() > downTo) {
            taken.removeLast().undo(draft);
        }
    }

    private int slot(int node, int i) {
        return i == 0 ? Step.TRADE : holdings.slot(node, i - 1);
    }

    /** Returns a node of these pools that the i-th step of this node reaches on a cheapest path, or {@link #NONE}. */
    private int taker(int node, int i, Map<Integer, Pool> pools) {
        int slot = slot(node, i);
        if (slot == Step.TRADE) {
            Pool pool = pools.get(cheapestPaths.cost(node));
            return pool == null || !draft.canRoundUp(node)
                    ? NONE
                    : pool.find(zone -> true, other -> draft.canTrade(node, other));
        }
        if (draft.owner(slot) != node) {
            return NONE; // given away since the search
        }
        int costHome = cheapestPaths.cost(node) - (draft.costs(slot) ? 1 : 0);
        Pool athome = pools.get(costHome);
        int first = draft.firstSlot(draft.partitionOf(slot));
        for (int home = first; athome != null && home < first + draft.factor(); home++) {
            int taker = draft.present(home);
            if (taker >= 0 && athome.contains(taker) && draft.admits(slot, taker)) {
                return taker;
            }
        }
        Pool elsewhere = pools.get(costHome + 1);
        return elsewhere == null
                ? NONE
                : elsewhere.find(zone -> draft.admitsZone(slot, zone), taker -> draft.admitsHost(slot, taker));
    }
}
