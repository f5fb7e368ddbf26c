package dev.stator.node.rocks.commit;

import dev.stator.node.rocks.index.RecordIndex;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The number of commit groups, which is in the batch of each group (PROTOCOL rule 20). Its form tells which release
 * wrote last, and so which indexes can be trusted:
 *
 * <ul>
 *   <li>Releases without indexes write the number alone.
 *   <li>Release 1600f8cd adds a byte. It keeps the names, and an index by position of another form. Where the byte is
 *       missing, it builds its indexes anew.
 *   <li>This release writes the number twice, without that byte. The two are equal until another release writes.
 * </ul>
 */
@ForReleasesWithout(Addition.INDEXES)
public final class GroupCount {
    // shorter than any RecordKey, so outside of all partitions
    private static final byte[] GROUPS_KEY = {0};
    private static final byte[] INDEXED_GROUPS_KEY = {1};

    private GroupCount() {}

    static long read(RocksDB database) throws RocksDBException {
        byte @Nullable [] counted = database.get(GROUPS_KEY);
        return counted == null ? 0 : ByteBuffer.wrap(counted).getLong();
    }

    public static RecordIndex.Kept indexesKept(RocksDB database) throws RocksDBException {
        byte @Nullable [] counted = database.get(GROUPS_KEY);
        if (counted == null || Arrays.equals(counted, database.get(INDEXED_GROUPS_KEY))) {
            return RecordIndex.Kept.BOTH;
        }
        return counted.length > Long.BYTES ? RecordIndex.Kept.NAMES : RecordIndex.Kept.NONE;
    }

    static void add(WriteBatch batch, long groups) throws RocksDBException {
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(groups).array();
        batch.put(GROUPS_KEY, value);
        batch.put(INDEXED_GROUPS_KEY, value);
    }
}
