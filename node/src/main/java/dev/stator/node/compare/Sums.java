package dev.stator.node.compare;

import dev.stator.node.message.Arc;
import dev.stator.node.port.Storage;
import dev.stator.node.version.LeafSum;
import java.util.BitSet;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The sums of the equal parts of an arc, here and at the other side. A missing sum is zero. Pure.
 *
 * @param parts how many the arc has; a power of two
 */
public record Sums(Arc whole, int parts, Map<Integer, LeafSum> here, Map<Integer, LeafSum> there) {
    /** The sums of an arc of which one side cannot tell any. */
    public static Sums unknown(Arc whole) {
        return new Sums(whole, Arc.PARTS, Storage.Leaves.Found.UNKNOWN.sums(), Storage.Leaves.Found.UNKNOWN.sums());
    }

    /**
     * The parts that differ. An unknown sum differs from all others.
     *
     * @param isOneWay whether to leave out the parts in which this side has nothing
     */
    public BitSet differing(boolean isOneWay) {
        BitSet differing = new BitSet(parts);
        for (int part = 0; part < parts; part++) {
            LeafSum own = sum(here, part);
            differing.set(part, (own.isUnknown() || !own.equals(sum(there, part))) && !(isOneWay && isEmptyHere(part)));
        }
        return differing;
    }

    /** Can the other side tell none of its sums? */
    boolean isUnknownThere() {
        return IntStream.range(0, parts).allMatch(part -> sum(there, part).isUnknown());
    }

    Arc arc(int part) {
        return whole.part(part, parts);
    }

    boolean isEmptyHere(int part) {
        return sum(here, part).equals(LeafSum.ZERO);
    }

    boolean isEmptyThere(int part) {
        return sum(there, part).equals(LeafSum.ZERO);
    }

    /** How many parts have a key at either side. Keys are spread evenly, so all do from about five keys a part on. */
    int filled() {
        return (int) IntStream.range(0, parts)
                .filter(part -> !isEmptyHere(part) || !isEmptyThere(part))
                .count();
    }

    private static LeafSum sum(Map<Integer, LeafSum> sums, int part) {
        return sums.getOrDefault(part, LeafSum.ZERO);
    }
}
