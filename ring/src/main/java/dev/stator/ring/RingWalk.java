package dev.stator.ring;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;

/**
 * The table of a ring with members as small numbers, so that a step of the walk for fallbacks reads an array and a bit,
 * and compares no ids. Each {@link RingState} has one; immutable.
 */
final class RingWalk {
    private final int partitions;
    private final int factor;
    private final DiskId[] disks; // in the order of their ids
    private final Map<DiskId, Integer> numbers;
    private final int[] readers; // of partition p: from p * factor on
    private final BitSet active = new BitSet(); // may be a fallback
    private final BitSet leaving = new BitSet(); // fallbacks when no active member is left
    private final int activeReaders; // active members in the table: the walk stops after the last of them

    RingWalk(RingState ring) {
        partitions = ring.partitions();
        factor = ring.factor();
        disks = ring.members().keySet().toArray(DiskId[]::new);
        numbers = new HashMap<>(disks.length * 2);
        for (int i = 0; i < disks.length; i++) {
            numbers.put(disks[i], i);
        }
        for (Member member : ring.members().values()) {
            if (!ring.removed().contains(member.id())) {
                switch (member.state()) {
                    case ACTIVE -> active.set(number(member.id()));
                    case LEAVING -> leaving.set(number(member.id()));
                    case LEFT -> {}
                }
            }
        }
        readers = new int[partitions * factor];
        BitSet met = new BitSet(disks.length);
        for (int p = 0; p < partitions; p++) {
            List<DiskId> owners = ring.placement(p).readers();
            for (int i = 0; i < factor; i++) {
                int number = number(owners.get(i));
                readers[p * factor + i] = number;
                met.set(number);
            }
        }
        met.and(active);
        activeReaders = met.cardinality();
    }

    private int number(DiskId diskId) {
        Integer number = numbers.get(diskId);
        if (number == null) {
            throw new IllegalStateException("no member of the ring: " + diskId);
        }
        return number;
    }

    Iterator<DiskId> fallbacks(int partition, List<DiskId> owners) {
        return new Fallbacks(partition, owners);
    }

    /** One walk. A bit is set for each node that the walk has not returned yet. */
    private final class Fallbacks implements Iterator<DiskId> {
        private final BitSet unmet = (BitSet) active.clone();
        private final BitSet unmetLeaving = (BitSet) leaving.clone();
        private int readersUnmet = activeReaders;
        private int position; // in readers
        private int steps; // along readers, once around at most

        Fallbacks(int partition, List<DiskId> owners) {
            for (DiskId owner : owners) {
                int number = number(owner);
                if (unmet.get(number)) {
                    unmet.clear(number);
                    readersUnmet--;
                }
                unmetLeaving.clear(number);
            }
            position = partition * factor;
        }

        @Override
        public boolean hasNext() {
            return !unmet.isEmpty() || !unmetLeaving.isEmpty();
        }

        @Override
        public DiskId next() {
            while (readersUnmet > 0 && steps < readers.length) {
                int number = readers[position];
                position = position + 1 == readers.length ? 0 : position + 1;
                steps++;
                if (unmet.get(number)) {
                    readersUnmet--;
                    return take(unmet, number);
                }
            }
            if (!unmet.isEmpty()) { // active members that own nothing yet
                return take(unmet, unmet.nextSetBit(0));
            }
            if (!unmetLeaving.isEmpty()) {
                return take(unmetLeaving, unmetLeaving.nextSetBit(0));
            }
            throw new NoSuchElementException("no more fallbacks");
        }

        private DiskId take(BitSet from, int number) {
            from.clear(number);
            return disks[number];
        }
    }
}
