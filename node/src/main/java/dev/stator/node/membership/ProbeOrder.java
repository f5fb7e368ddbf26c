package dev.stator.node.membership;

import dev.stator.node.port.Randomness;

/**
 * The order of probes: each member once per cycle, and each cycle in another order, so that no member waits long and no
 * two nodes probe in step (SWIM §4.3). A cycle steps through the roster by a stride without a common divisor with its
 * size, so the order needs no list.
 */
final class ProbeOrder {
    private final Randomness randomness;
    private int size;
    private int stride;
    private int at;
    private int left;

    ProbeOrder(Randomness randomness) {
        this.randomness = randomness;
    }

    /** An index from 0 to {@code currentSize - 1}. A changed size begins a new cycle. */
    int next(int currentSize) {
        if (left == 0 || currentSize != size) {
            begin(currentSize);
        }
        left--;
        at = (int) (((long) at + stride) % size);
        return at;
    }

    private void begin(int newSize) {
        size = newSize;
        left = newSize;
        at = randomness.below(newSize);
        do {
            stride = 1 + randomness.below(newSize);
        } while (greatestCommonDivisor(stride, newSize) != 1);
    }

    private static int greatestCommonDivisor(int a, int b) {
        return b == 0 ? a : greatestCommonDivisor(b, a % b);
    }
}
