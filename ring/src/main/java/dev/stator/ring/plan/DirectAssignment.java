package dev.stator.ring.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Gives vacant slots, and replicas of nodes above their quota, directly to nodes below theirs. Each costs one move,
 * which is the least, since {@link RepairPaths} has already made all repairs that cost none. This fast step does most
 * of the work and leaves little for the second run of {@link RepairPaths}.
 *
 * <p>Zones take turns, and so do the nodes of a zone, in proportion to the replicas that they need. So no node needs
 * more replicas at the end than there are partitions left. The turns vary a little, so that each node shares partitions
 * with many others, which then share the load of a node that fails.
 */
final class DirectAssignment {
    private final Draft draft;
    private final PriorityQueue<Turn> zones = new PriorityQueue<>();
    private final List<PriorityQueue<Turn>> nodes = new ArrayList<>();

    private DirectAssignment(Draft draft) {
        this.draft = draft;
        Cluster cluster = draft.cluster();
        for (int zone = 0; zone < cluster.zones(); zone++) {
            PriorityQueue<Turn> turns = new PriorityQueue<>();
            int needed = 0;
            for (int node : cluster.nodesOf(zone)) {
                if (draft.deficit(node) > 0) {
                    turns.add(new Turn(node, draft.deficit(node)));
                    needed += draft.deficit(node);
                }
            }
            nodes.add(turns);
            if (needed > 0) {
                zones.add(new Turn(zone, needed));
            }
        }
    }

    /** Returns the number of slots that got a new owner. */
    static int out(Draft draft) {
        DirectAssignment deal = new DirectAssignment(draft);
        int dealt = 0;
        int[] order = permutation(draft.partitions());
        List<Integer> row = new ArrayList<>();
        for (int partition : order) {
            row.clear();
            int first = draft.firstSlot(partition);
            for (int slot = first; slot < first + draft.factor(); slot++) {
                if (draft.surplus(draft.owner(slot)) > 0) {
                    row.add(slot);
                }
            }
            row.sort(Comparator.comparingInt(slot ->
                    draft.owner(slot) == draft.vacant() ? Integer.MIN_VALUE : -draft.surplus(draft.owner(slot))));
            for (int slot : row) {
                dealt += deal.give(slot) ? 1 : 0;
            }
        }
        return dealt;
    }

    /** Gives the slot to the first zone in turn that the spread admits and that has a node for it. */
    private boolean give(int slot) {
        List<Turn> passed = new ArrayList<>();
        boolean given = false;
        while (!given && !zones.isEmpty()) {
            Turn zone = zones.poll();
            given = draft.admitsZone(slot, zone.number) && giveIn(slot, nodes.get(zone.number));
            if (given) {
                zone.serve();
            }
            if (zone.isOpen()) {
                passed.add(zone);
            }
        }
        zones.addAll(passed);
        return given;
    }

    private boolean giveIn(int slot, PriorityQueue<Turn> takers) {
        List<Turn> passed = new ArrayList<>();
        boolean given = false;
        while (!given && !takers.isEmpty()) {
            Turn node = takers.poll();
            given = draft.admitsHost(slot, node.number);
            if (given) {
                draft.replace(slot, node.number);
                node.serve();
            }
            if (node.isOpen()) {
                passed.add(node);
            }
        }
        takers.addAll(passed);
        return given;
    }

    /** The turns of a node or zone. Time runs from 0 to 1, when all needs are met. */
    private static final class Turn implements Comparable<Turn> {
        private final int number;
        private final int needed;
        private int served;
        private double due;

        Turn(int number, int needed) {
            this.number = number;
            this.needed = needed;
            this.due = fraction(number, 0) / needed;
        }

        boolean isOpen() {
            return served < needed;
        }

        void serve() {
            served++;
            due = (served + fraction(number, served)) / needed;
        }

        @Override
        public int compareTo(Turn other) {
            int byDue = Double.compare(due, other.due);
            return byDue != 0 ? byDue : Integer.compare(number, other.number);
        }
    }

    /** Returns a number from 0 to below 1. Hashes replace random numbers, so equal requests give equal plans. */
    private static double fraction(int number, int time) {
        return (mix((long) number << 32 | time & 0xffff_ffffL) >>> 11) * 0x1p-53;
    }

    /** Returns the numbers below {@code count} in an order without a pattern. */
    private static int[] permutation(int count) {
        int[] order = new int[count];
        for (int i = 0; i < count; i++) { // Fisher and Yates, from the inside out
            int other = (int) Long.remainderUnsigned(mix(~i), i + 1L);
            order[i] = order[other];
            order[other] = i;
        }
        return order;
    }

    /** SplitMix64's finisher. */
    private static long mix(long number) {
        long z = number + 0x9e3779b97f4a7c15L;
        z = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
        z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
        return z ^ z >>> 31;
    }
}
