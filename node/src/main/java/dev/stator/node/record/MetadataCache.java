package dev.stator.node.record;

import dev.stator.node.version.ByteSink;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of the records written or read last, encoded in a few large arrays that the garbage collector neither
 * scans nor copies. A search reads one bucket, where a search of RocksDB's cache visits every memtable and level, and
 * misses after each compaction. A full bucket drops its oldest entries.
 *
 * <pre>
 * bucket = used:2 entry*          entry = size:2 keySize:2 key metadata
 * </pre>
 */
final class MetadataCache {
    private static final int BUCKET_BYTES = 2048;
    private static final int ENTRY_BYTES_MAX = BUCKET_BYTES / 2;
    private static final int BEFORE_KEY_BYTES = 2 * Short.BYTES;

    /** An array of this many buckets fills 4 MiB with its header, and so whole regions of G1. */
    private static final int BUCKETS_PER_ARRAY = 2047;

    private final int bucketsPerArray;
    private final @Nullable ByteBuffer[] arrays; // each is allocated when it is first needed
    private final boolean[] isUsed; // by bucket; the bytes of other buckets mean nothing
    private ByteSink sink = new ByteSink(ENTRY_BYTES_MAX);

    MetadataCache(long bytesMax) {
        int buckets = (int) (bytesMax / BUCKET_BYTES);
        bucketsPerArray = Math.max(1, Math.min(buckets, BUCKETS_PER_ARRAY));
        arrays = new ByteBuffer[buckets / bucketsPerArray];
        isUsed = new boolean[arrays.length * bucketsPerArray];
    }

    @Nullable
    StoredRecord get(Key key) {
        ByteBuffer bucket = bucket(key, false);
        int at = bucket == null ? -1 : find(bucket, key);
        if (bucket == null || at < 0) {
            return null;
        }
        int before = BEFORE_KEY_BYTES + key.bytes().length;
        byte[] encoded = new byte[bucket.getShort(at) - before];
        bucket.get(at + before, encoded);
        return StoredRecord.decoded(encoded);
    }

    void put(Key key, StoredRecord record) {
        ByteBuffer bucket = bucket(key, true);
        if (bucket == null) {
            return;
        }
        remove(bucket, key);
        sink = sink.emptied(BUCKET_BYTES);
        byte[] encoded = record.withoutBytes().encoded(sink);
        int size = BEFORE_KEY_BYTES + key.bytes().length + encoded.length;
        if (size > ENTRY_BYTES_MAX) {
            return;
        }
        while (used(bucket) + size > BUCKET_BYTES) {
            remove(bucket, Short.BYTES);
        }
        bucket.position(used(bucket));
        bucket.putShort((short) size)
                .putShort((short) key.bytes().length)
                .put(key.bytes())
                .put(encoded);
        bucket.putShort(0, (short) bucket.position());
    }

    void forget(Key key) {
        ByteBuffer bucket = bucket(key, false);
        if (bucket != null) {
            remove(bucket, key);
        }
    }

    void clear() {
        Arrays.fill(isUsed, false);
    }

    /** Null if the bucket is empty and not {@code isNeeded}, or if the cache has no room at all. */
    private @Nullable ByteBuffer bucket(Key key, boolean isNeeded) {
        int index = (int) ((key.position() & 0xffff_ffffL) * isUsed.length >>> 32); // the high bits name the partition
        if (isUsed.length == 0 || !isUsed[index] && !isNeeded) {
            return null;
        }
        ByteBuffer array = arrays[index / bucketsPerArray];
        if (array == null) {
            array = ByteBuffer.allocate(bucketsPerArray * BUCKET_BYTES);
            arrays[index / bucketsPerArray] = array;
        }
        ByteBuffer bucket = array.slice(index % bucketsPerArray * BUCKET_BYTES, BUCKET_BYTES);
        if (!isUsed[index]) {
            isUsed[index] = true;
            bucket.putShort(0, (short) Short.BYTES);
        }
        return bucket;
    }

    private static int used(ByteBuffer bucket) {
        return bucket.getShort(0);
    }

    /** Where the entry of the key begins; negative if there is none. */
    private static int find(ByteBuffer bucket, Key key) {
        byte[] wanted = key.bytes();
        int used = used(bucket);
        for (int at = Short.BYTES; at < used; at += bucket.getShort(at)) {
            int from = bucket.arrayOffset() + at + BEFORE_KEY_BYTES;
            int to = from + bucket.getShort(at + Short.BYTES);
            if (Arrays.equals(bucket.array(), from, to, wanted, 0, wanted.length)) {
                return at;
            }
        }
        return -1;
    }

    private static void remove(ByteBuffer bucket, Key key) {
        int at = find(bucket, key);
        if (at >= 0) {
            remove(bucket, at);
        }
    }

    private static void remove(ByteBuffer bucket, int at) {
        int size = bucket.getShort(at);
        int to = bucket.arrayOffset() + at;
        System.arraycopy(bucket.array(), to + size, bucket.array(), to, used(bucket) - at - size);
        bucket.putShort(0, (short) (used(bucket) - size));
    }
}
