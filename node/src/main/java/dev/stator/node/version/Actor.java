package dev.stator.node.version;

/**
 * The namer of versions of one key: a generation of a node process (64 random bits, drawn at every start) and a number.
 * The node raises the number when it begins to name versions of another key, or of this key again (PROTOCOL rules 1 and
 * 2). No disk keeps the incarnation, so a wiped, copied or restored disk cannot name two writes alike.
 */
public record Actor(long incarnation, long seq) implements Comparable<Actor> {
    /** Actors of dotted versions count from 1. */
    private static final long REGISTERS = 0;

    /** The actor that stamps registers (PROTOCOL rule 17). Its dots count by a clock, over all keys. */
    public static Actor ofRegisters(long incarnation) {
        return new Actor(incarnation, REGISTERS);
    }

    boolean isOfRegisters() {
        return seq == REGISTERS;
    }

    @Override
    public int compareTo(Actor other) {
        int byGeneration = Long.compareUnsigned(incarnation, other.incarnation);
        return byGeneration != 0 ? byGeneration : Long.compareUnsigned(seq, other.seq);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Actor that && incarnation == that.incarnation && seq == that.seq;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(incarnation) * 31 + Long.hashCode(seq);
    }

    @Override
    public String toString() {
        return Long.toHexString(incarnation) + "." + seq;
    }
}
