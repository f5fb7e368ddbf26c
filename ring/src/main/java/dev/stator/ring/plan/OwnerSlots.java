package dev.stator.ring.plan;

/** Lists the slots of each owner in a draft, as they were when this object was created. */
final class OwnerSlots {
    private final int[] start; // in slots, per node
    private final int[] slots;

    OwnerSlots(Draft draft) {
        int nodes = draft.vacant() + 1;
        start = new int[nodes + 1];
        for (int node = 0; node < nodes; node++) {
            start[node + 1] = start[node] + draft.load(node);
        }
        int[] next = start.clone();
        slots = new int[draft.slots()];
        for (int slot = 0; slot < slots.length; slot++) {
            slots[next[draft.owner(slot)]++] = slot;
        }
    }

    int count(int node) {
        return start[node + 1] - start[node];
    }

    int slot(int node, int i) {
        return slots[start[node] + i];
    }
}
