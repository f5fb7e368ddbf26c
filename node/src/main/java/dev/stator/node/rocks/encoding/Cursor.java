package dev.stator.node.rocks.encoding;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/**
 * An iterator over the keys of one family between two bounds, of which the upper one is excluded. Without bounds
 * RocksDB would read over all deleted entries behind the last key.
 */
public final class Cursor implements AutoCloseable {
    private final Slice first;
    private final Slice end;
    private final ReadOptions options;
    private final RocksIterator iterator;

    /** @param fillsCache false for long scans, which would evict the blocks that clients read */
    public Cursor(
            RocksDB database,
            ColumnFamilyHandle family,
            byte[] from,
            byte[] to,
            boolean fillsCache,
            @Nullable Snapshot snapshot) {
        first = new Slice(from);
        end = new Slice(to);
        options = new ReadOptions()
                .setFillCache(fillsCache)
                .setIterateLowerBound(first)
                .setIterateUpperBound(end)
                .setSnapshot(snapshot);
        iterator = database.newIterator(family, options);
    }

    /** The first key behind all that begin with {@code prefix}, in which some byte is less than 0xff. */
    public static byte[] after(byte[] prefix) {
        int last = prefix.length - 1;
        while (prefix[last] == (byte) 0xff) {
            last--;
        }
        byte[] bound = Arrays.copyOf(prefix, last + 1);
        bound[last]++;
        return bound;
    }

    /** The first key behind this one. */
    public static byte[] next(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    public Cursor atFirst() {
        iterator.seekToFirst();
        return this;
    }

    public Cursor atLast() {
        iterator.seekToLast();
        return this;
    }

    /** Throws if a broken block, and not the bound, has ended the iteration. */
    public boolean isValid() throws RocksDBException {
        if (iterator.isValid()) {
            return true;
        }
        iterator.status();
        return false;
    }

    public void next() {
        iterator.next();
    }

    public byte[] key() {
        return iterator.key();
    }

    public byte[] value() {
        return iterator.value();
    }

    @Override
    public void close() {
        iterator.close();
        options.close();
        end.close();
        first.close();
    }
}
