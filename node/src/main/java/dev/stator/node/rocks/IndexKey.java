package dev.stator.node.rocks;

import dev.stator.node.port.Change;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes the two indexes of the records. They lie among the notes, under first bytes that no name of a note has, so
 * releases without indexes ignore them:
 *
 * <pre>
 * 0xfe, position         the low 64 bits of what the record adds to its leaf     for comparisons
 * 0xff, partition, key   nothing                                                 for lists by prefix
 * </pre>
 */
final class IndexKey {
    static final byte[] FIRST = {(byte) 0xfe};
    static final byte[] END = {(byte) 0xff, (byte) 0xff};

    private static final byte SUMS = (byte) 0xfe;
    private static final byte NAMES = (byte) 0xff;
    private static final int BEFORE_NAME_BYTES = 1 + Integer.BYTES;
    private static final byte[] NOTHING = {};

    private IndexKey() {}

    static boolean isOne(QueuedWrite.Encoded change) {
        return change.family() == Family.NOTES && (change.key()[0] == SUMS || change.key()[0] == NAMES);
    }

    static QueuedWrite.Encoded sumEntry(Key key, StoredRecord record) {
        byte[] sum = ByteBuffer.allocate(Long.BYTES)
                .putLong(LeafSum.of(key, record).low())
                .array();
        return new QueuedWrite.Encoded(Family.NOTES, sum(key.position()), sum);
    }

    static QueuedWrite.Encoded nameEntry(Key key, int partitions) {
        return new QueuedWrite.Encoded(Family.NOTES, name(key.partition(partitions), key.bytes()), NOTHING);
    }

    static List<QueuedWrite.Encoded> dropping(Key key, int partitions) {
        return List.of(
                new QueuedWrite.Encoded(Family.NOTES, sum(key.position()), null),
                new QueuedWrite.Encoded(Family.NOTES, name(key.partition(partitions), key.bytes()), null));
    }

    static List<QueuedWrite.Encoded> dropping(Change.DropPartition drop) {
        return List.of(
                QueuedWrite.Encoded.dropping(
                        Family.NOTES,
                        sum(drop.span().first()),
                        afterSum(drop.span().last())),
                QueuedWrite.Encoded.dropping(
                        Family.NOTES, firstName(drop.partition()), firstName(drop.partition() + 1)));
    }

    static byte[] sum(long position) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(SUMS).putLong(position).array();
    }

    static byte[] afterSum(long position) {
        return Arrays.copyOf(sum(position), 2 + Long.BYTES);
    }

    static long positionOf(byte[] sumKey) {
        return ByteBuffer.wrap(sumKey).getLong(1);
    }

    static byte[] firstName(int partition) {
        return name(partition, NOTHING);
    }

    static byte[] name(int partition, byte[] key) {
        return ByteBuffer.allocate(BEFORE_NAME_BYTES + key.length)
                .put(NAMES)
                .putInt(partition)
                .put(key)
                .array();
    }

    /** A bound that sorts after every name of the partition that has this prefix. */
    static byte[] afterNames(int partition, byte[] prefix) {
        return Cursor.after(name(partition, prefix));
    }

    static Key keyOf(byte[] nameKey) {
        return Key.of(Arrays.copyOfRange(nameKey, BEFORE_NAME_BYTES, nameKey.length));
    }
}
