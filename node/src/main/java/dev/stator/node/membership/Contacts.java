package dev.stator.node.membership;

import dev.stator.ring.DiskId;
import java.util.BitSet;
import java.util.Set;

/**
 * The members that one node gossips with, by their indexes in the roster: those that share a partition with it, and
 * {@value #DISTANCES} to each side of it. They are fixed and mutual, since a random member would need a new connection.
 * The distances are uneven, so that news reaches all members in few steps. A node that is no member talks to all.
 */
final class Contacts {
    private static final int DISTANCES = 16;

    private final BitSet indexes = new BitSet();

    /** No contacts, for an empty roster. */
    Contacts() {}

    Contacts(Roster roster, DiskId self, Set<DiskId> neighbours) {
        int size = roster.size();
        int own = roster.indexOf(self);
        if (own < 0 || size <= 2 * DISTANCES + 1) {
            indexes.set(0, size);
            return;
        }
        for (int step = 0; step < DISTANCES; step++) {
            double uneven = step * step * Math.sqrt(2) % 1; // 0 at first: the distance 1 joins all members
            int distance = 1 + (int) ((step + uneven) * size / (2 * DISTANCES + 1));
            indexes.set((own + distance) % size);
            indexes.set((own + size - distance) % size);
        }
        neighbours.stream()
                .mapToInt(roster::indexOf)
                .filter(index -> index >= 0)
                .forEach(indexes::set);
    }

    boolean contains(int index) {
        return indexes.get(index);
    }

    /** The first contact from this index on, around the roster, which must not be empty. */
    int from(int index) {
        int next = indexes.nextSetBit(index);
        return next >= 0 ? next : indexes.nextSetBit(0);
    }
}
