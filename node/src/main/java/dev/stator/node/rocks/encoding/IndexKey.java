package dev.stator.node.rocks.encoding;

import dev.stator.node.port.Change;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes the two indexes of the records. They lie among the notes, under first bytes that no name of a note has, so
 * releases without indexes ignore them:
 *
 * <pre>
 * 0xfe, position, key    an {@link IndexEntry}    for comparisons, and for all that needs no value
 * 0xff, partition, key   nothing                  for lists by prefix
 * </pre>
 */
@ForReleasesWithout(Addition.INDEXES)
public final class IndexKey {
    private static final byte POSITIONS = (byte) 0xfe;
    private static final byte NAMES = (byte) 0xff;
    private static final int BEFORE_KEY_BYTES = 1 + Long.BYTES;
    private static final int BEFORE_NAME_BYTES = 1 + Integer.BYTES;
    private static final byte[] NOTHING = {};

    private IndexKey() {}

    public static byte[] beforeAll() {
        return new byte[] {POSITIONS};
    }

    public static byte[] beforeNames() {
        return new byte[] {NAMES};
    }

    public static byte[] afterAll() {
        return new byte[] {NAMES, (byte) 0xff};
    }

    public static boolean isOne(QueuedWrite.Encoded change) {
        return change.family() == Family.NOTES && (change.key()[0] == POSITIONS || change.key()[0] == NAMES);
    }

    public static QueuedWrite.Encoded entry(Key key, byte[] entry) {
        return new QueuedWrite.Encoded(Family.NOTES, of(key), entry);
    }

    public static QueuedWrite.Encoded nameEntry(Key key, int partitions) {
        return new QueuedWrite.Encoded(Family.NOTES, name(key.partition(partitions), key.bytes()), NOTHING);
    }

    public static List<QueuedWrite.Encoded> dropping(Key key, int partitions) {
        return List.of(
                new QueuedWrite.Encoded(Family.NOTES, of(key), null),
                new QueuedWrite.Encoded(Family.NOTES, name(key.partition(partitions), key.bytes()), null));
    }

    public static List<QueuedWrite.Encoded> dropping(Change.DropPartition drop) {
        return List.of(
                QueuedWrite.Encoded.dropping(
                        Family.NOTES,
                        before(drop.span().first()),
                        after(drop.span().last())),
                QueuedWrite.Encoded.dropping(
                        Family.NOTES, firstName(drop.partition()), firstName(drop.partition() + 1)));
    }

    public static byte[] of(Key key) {
        return at(key.position(), key.bytes());
    }

    /** A bound that sorts before every key at this position. */
    public static byte[] before(long position) {
        return at(position, NOTHING);
    }

    /** A bound that sorts after every key at this position. */
    public static byte[] after(long position) {
        return position == -1 ? beforeNames() : before(position + 1);
    }

    private static byte[] at(long position, byte[] key) {
        return ByteBuffer.allocate(BEFORE_KEY_BYTES + key.length)
                .put(POSITIONS)
                .putLong(position)
                .put(key)
                .array();
    }

    public static long positionOf(byte[] indexKey) {
        return ByteBuffer.wrap(indexKey).getLong(1);
    }

    /** The key of the record, as {@link RecordKey} encodes it. */
    public static byte[] recordKeyOf(byte[] indexKey) {
        return Arrays.copyOfRange(indexKey, 1, indexKey.length);
    }

    public static byte[] firstName(int partition) {
        return name(partition, NOTHING);
    }

    public static byte[] name(int partition, byte[] key) {
        return ByteBuffer.allocate(BEFORE_NAME_BYTES + key.length)
                .put(NAMES)
                .putInt(partition)
                .put(key)
                .array();
    }

    /** A bound that sorts after every name of the partition that has this prefix. */
    public static byte[] afterNames(int partition, byte[] prefix) {
        return Cursor.after(name(partition, prefix));
    }

    public static Key keyOf(byte[] nameKey) {
        return Key.of(Arrays.copyOfRange(nameKey, BEFORE_NAME_BYTES, nameKey.length));
    }
}
