package dev.stator.node.message;

/**
 * One run of a node's process (PROTOCOL §4): the boot counter on its disk, and 64 random bits for copied or restored
 * disks, where two runs have the same counter. Ordered by counter, then by the random bits (unsigned); the larger
 * generation is the later one.
 *
 * @param counter 0 for an unknown generation
 */
public record Generation(long counter, long random) implements Comparable<Generation> {
    public static final Generation UNKNOWN = new Generation(0, 0);

    public Generation {
        if (counter < 0) {
            throw new IllegalArgumentException("a boot counter is not negative: " + counter);
        }
    }

    public boolean isAfter(Generation other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(Generation other) {
        int byCounter = Long.compare(counter, other.counter);
        return byCounter != 0 ? byCounter : Long.compareUnsigned(random, other.random);
    }

    @Override
    public String toString() {
        return counter + "." + Long.toHexString(random);
    }
}
