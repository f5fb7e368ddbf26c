package dev.stator.node.rocks.database;

import dev.stator.node.rocks.encoding.Family;

/**
 * Divides a write buffer into memtables. A write searches a memtable with one cache miss per step, so memtables are as
 * small as processor caches, and a flush merges several of them into one large table. A read checks the Bloom filter of
 * each memtable, so there are few.
 *
 * @param bytes the size of one memtable
 * @param perFlush how many memtables a flush merges into one table
 * @param most the limit of memtables in memory
 */
record Memtables(long bytes, int perFlush, int most) {
    private static final long BYTES_WANTED = 4 * 1024 * 1024;
    private static final int PER_FLUSH_MAX = 8;
    private static final int ARENA_BLOCKS = 8;
    private static final long FLUSH_BYTES_MIN = 1024 * 1024;

    /** As many as RocksDB collects in level 0. */
    private static final int FLUSHES_PER_BASE_LEVEL = 4;

    /**
     * Records, notes and leaves share the write buffers. Hints take up to one more, while a peer is down: they can come
     * as fast as records, and a family whose memtables are full stops the writes of all.
     */
    static Memtables of(Family family, long writeBufferBytes, int writeBuffersMax) {
        return switch (family) {
            case RECORDS -> of(writeBufferBytes, writeBuffersMax - 1).withRoomForLargeValues();
            case HINTS -> of(Math.max(FLUSH_BYTES_MIN, writeBufferBytes / 2), 2).withRoomForLargeValues();
            case NOTES -> of(Math.max(FLUSH_BYTES_MIN, writeBufferBytes / 4), 2).withRoomForLargeValues();
            case LEAVES -> of(Math.max(FLUSH_BYTES_MIN, writeBufferBytes / 8), 2);
        };
    }

    static Memtables of(long writeBufferBytes, int writeBuffersMax) {
        int perFlush = (int) Math.max(1, Math.min(writeBufferBytes / BYTES_WANTED, PER_FLUSH_MAX));
        return new Memtables(writeBufferBytes / perFlush, perFlush, perFlush * writeBuffersMax);
    }

    /** @param stagger see {@link RocksOptions} */
    Memtables staggered(double stagger) {
        return new Memtables((long) (bytes * stagger), perFlush, most);
    }

    /**
     * A memtable is full after a whole number of these blocks. RocksDB's default is at most 1 MiB, which gives
     * staggered memtables of more than 8 MiB the same size again.
     */
    long arenaBlockBytes() {
        return bytes / ARENA_BLOCKS;
    }

    long baseLevelBytes() {
        return FLUSHES_PER_BASE_LEVEL * bytes * perFlush;
    }

    /** A large value or an index build soon fills a small memtable. With two, the next write would wait for a flush. */
    private Memtables withRoomForLargeValues() {
        return new Memtables(bytes, perFlush, Math.max(most, 3));
    }
}
