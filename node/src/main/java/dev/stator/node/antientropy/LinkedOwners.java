package dev.stator.node.antientropy;

import dev.stator.node.message.MerkleRequest;
import java.util.List;
import java.util.function.IntConsumer;

/** The owners in linked stores, which take part in the proof of a purge (PROTOCOL rule 28). On the shard's loop. */
public interface LinkedOwners {
    /** The hash of the set of linked stores; 0 without links. */
    long linkSet();

    /** How old a renewal of a linked store may be that has not arrived yet; 0 without links (PROTOCOL rule 43). */
    long renewalDelayMillis();

    /**
     * Lets all owners everywhere note these old tombstones of one partition, if all of them hold them.
     *
     * @param asked runs once the first question is over
     * @param ended gets the number of keys that all have noted, later
     */
    void agree(List<MerkleRequest.KeySum> keys, Runnable asked, IntConsumer ended);
}
