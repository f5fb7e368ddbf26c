package dev.stator.e2e.compare;

/**
 * The cost of the flushes and compactions of one system's nodes.
 *
 * @param seconds the processor time of their threads
 * @param writes the clients' writes in the same time
 */
record Background(double seconds, double writtenBytes, double writes) {
    static final Background NONE = new Background(0, 0, 0);

    Background plus(Background other) {
        return new Background(seconds + other.seconds, writtenBytes + other.writtenBytes, writes + other.writes);
    }

    /** Returns the part that so many of the writes have caused. */
    Background shareOf(double someWrites) {
        double share = writes == 0 ? 0 : someWrites / writes;
        return new Background(share * seconds, share * writtenBytes, someWrites);
    }
}
