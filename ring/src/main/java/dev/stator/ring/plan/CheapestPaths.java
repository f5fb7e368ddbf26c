package dev.stator.ring.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds the cheapest paths from the nodes above their quota to every other node. A path consists of {@link Step steps}.
 *
 * <p>The algorithm is that of Bellman and Ford. A node's label is the least cost of any path known so far; a node with
 * a lower label passes it on, until no label changes. Within a round, labels are given in ascending order, so that each
 * node is visited about once, however many steps lead to it. No cycle has a negative cost ({@link RepairPaths} says
 * why), so the labels settle.
 */
final class CheapestPaths {
    private static final int UNREACHED = Integer.MAX_VALUE;

    private final Draft draft;
    private final OwnerSlots holdings;
    private final int costMax;
    private final Pool unseen; // nodes whose label is above the current one
    private final int[] label;
    private final int[] labelledIn; // the round
    private final NavigableMap<Integer, List<Integer>> given = new TreeMap<>(); // in this round, by label
    private int round;
    private int leastCost = UNREACHED; // of a path to a node in deficit

    /** Finds the paths that cost no more than {@code costMax}. */
    CheapestPaths(Draft draft, OwnerSlots holdings, int costMax) {
        this.draft = draft;
        this.holdings = holdings;
        this.costMax = costMax;
        unseen = Pool.allOf(draft.cluster());
        label = new int[draft.vacant() + 1];
        labelledIn = new int[draft.vacant() + 1];
        Arrays.fill(label, UNREACHED);
        for (int node = 0; node <= draft.vacant(); node++) {
            if (draft.surplus(node) > 0) {
                give(0, node);
            }
        }
        relax(new TreeMap<>());
        while (!given.isEmpty()) {
            round++;
            if (round > label.length) {
                throw new IllegalStateException("a cycle has a negative cost: " + label.length
                        + " nodes, and labels still change in round " + round);
            }
            given.clear();
            unseen.reset();
            relax(byLabel());
        }
        for (int node = 0; node < draft.vacant(); node++) {
            if (draft.deficit(node) > 0) {
                leastCost = Math.min(leastCost, label[node]);
            }
        }
    }

    /** Returns whether any path leads to a node below its quota. */
    boolean leadSomewhere() {
        return leastCost() < UNREACHED;
    }

    /** Returns the cost of the cheapest path to a node below its quota. */
    int leastCost() {
        return leastCost;
    }

    boolean reach(int node) {
        return label[node] < UNREACHED;
    }

    /** Returns the cost of the cheapest path to this node. */
    int cost(int node) {
        return label[node];
    }

    /** Takes every step from the nodes that got their labels in the last round or in this one. */
    private void relax(NavigableMap<Integer, List<Integer>> before) {
        int value = before.isEmpty() ? 0 : before.firstKey() - 1;
        for (;
                !before.isEmpty() && value < before.lastKey() || !given.isEmpty() && value <= given.lastKey() + 1;
                value++) {
            before.getOrDefault(value, List.of()).forEach(this::markSeen);
            for (int node : before.getOrDefault(value + 1, List.of())) {
                if (label[node] == value + 1 && labelledIn[node] == round - 1) {
                    stepHome(node, value, false);
                }
            }
            for (int node : given.getOrDefault(value - 1, List.of())) {
                stepAnywhere(node, value, true);
            }
            List<Integer> now = given.getOrDefault(value, List.of());
            for (int i = 0; i < now.size(); i++) { // grows meanwhile
                trade(now.get(i), value);
                stepHome(now.get(i), value, true);
                stepAnywhere(now.get(i), value, false);
            }
        }
    }

    private NavigableMap<Integer, List<Integer>> byLabel() {
        NavigableMap<Integer, List<Integer>> byLabel = new TreeMap<>();
        for (int node = 0; node < label.length; node++) {
            if (label[node] < UNREACHED) {
                byLabel.computeIfAbsent(label[node], value -> new ArrayList<>()).add(node);
            }
        }
        return byLabel;
    }

    private void trade(int node, int value) {
        if (draft.canRoundUp(node)) {
            unseen.forEach(zone -> true, other -> {
                if (draft.canTrade(node, other)) {
                    give(value, other);
                }
            });
        }
    }

    /** Gives a replica back to a present owner: free if the replica stays so far, else it saves one move. */
    private void stepHome(int node, int value, boolean staying) {
        for (int i = 0; i < holdings.count(node) && !unseen.isEmpty(); i++) {
            int slot = holdings.slot(node, i);
            if (draft.costs(slot) != staying) {
                int first = draft.firstSlot(draft.partitionOf(slot));
                for (int home = first; home < first + draft.factor(); home++) {
                    int taker = draft.present(home);
                    if (taker >= 0 && unseen.contains(taker) && draft.admits(slot, taker)) {
                        give(value, taker);
                    }
                }
            }
        }
    }

    /** Gives a replica to any node: this costs one move if the replica stays so far, else nothing. */
    private void stepAnywhere(int node, int value, boolean staying) {
        if (value > costMax) {
            return;
        }
        for (int i = 0; i < holdings.count(node) && !unseen.isEmpty(); i++) {
            int slot = holdings.slot(node, i);
            if (draft.costs(slot) != staying) {
                unseen.forEach(zone -> draft.admitsZone(slot, zone), taker -> {
                    if (draft.admitsHost(slot, taker)) {
                        give(value, taker);
                    }
                });
            }
        }
    }

    private void give(int value, int node) {
        label[node] = value;
        labelledIn[node] = round;
        given.computeIfAbsent(value, _ -> new ArrayList<>()).add(node);
        markSeen(node);
    }

    private void markSeen(int node) {
        if (node != draft.vacant()) {
            unseen.remove(node);
        }
    }
}
