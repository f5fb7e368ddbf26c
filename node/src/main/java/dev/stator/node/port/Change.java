package dev.stator.node.port;

import dev.stator.node.version.LeafSum;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;

/** One change of a batch. A batch becomes visible as a whole and durable as a whole. */
public sealed interface Change {
    /**
     * Writes a record and replaces the key's old one.
     *
     * @param mayBeNew false if the key is known to have a record
     */
    record Put(Table table, Key key, StoredRecord record, boolean mayBeNew) implements Change {
        public Put(Table table, Key key, StoredRecord record) {
            this(table, key, record, true);
        }
    }

    /** Deletes the record of a key. */
    record Drop(Table table, Key key) implements Change {}

    /**
     * Deletes all records and leaf sums of a partition, but no hints. Later writes of the same shard are not affected.
     */
    record DropPartition(int partition, int partitions) implements Change {
        /** The positions of its keys. */
        public Span span() {
            return Span.of(partition, partitions);
        }
    }

    /**
     * Writes the sum of one leaf of a partition's Merkle tree, in the same batch as the record that changes it
     * (PROTOCOL §5).
     */
    record PutLeaf(LeafId leaf, LeafSum sum) implements Change {}

    /**
     * Writes a small fact about this node, under a name that begins with its package, such as {@code membership.life}.
     */
    record PutNote(String name, byte[] value) implements Change {}

    /** A leaf of a partition's Merkle tree. The leaves divide the partition into equal arcs. */
    record LeafId(int partition, int leaf) {
        /** The number of leaves of a partition. It must never change: existing stores hold sums of these arcs. */
        public static final int PER_PARTITION = 128;

        private static final int LEAF_BITS = Integer.numberOfTrailingZeros(PER_PARTITION);

        public LeafId {
            if (partition < 0 || leaf < 0 || leaf >= PER_PARTITION) {
                throw new IllegalArgumentException("leaf " + leaf + " of partition " + partition);
            }
        }

        /** The leaf of a key in a ring with {@code partitions} partitions. */
        public static LeafId of(Key key, int partitions) {
            long inPartition = key.position() << Integer.numberOfTrailingZeros(partitions);
            return new LeafId(key.partition(partitions), (int) (inPartition >>> (Long.SIZE - LEAF_BITS)));
        }

        /** The positions of its keys. */
        public Span span(int partitions) {
            return Span.of(partition, partitions).part(leaf, PER_PARTITION);
        }
    }
}
