package dev.stator.node.rocks;

import org.rocksdb.MutableColumnFamilyOptions;

/**
 * The sizes of memtables, tables and levels, which follow the data while the database is open ({@link BlobPolicy}).
 *
 * @param blobBytesMin the size from which a record goes to a blob file
 * @param writeBufferBytes at most that of the options. Smaller memtables are allowed in a larger number
 * @param shrinkage by how much the levels of the records are smaller than without blobs
 * @param recordTableBytes the size of one table of the records
 */
record Sizes(RocksOptions options, long blobBytesMin, long writeBufferBytes, long shrinkage, long recordTableBytes) {
    /** The sizes of a database without blobs. */
    static Sizes of(RocksOptions options) {
        return new Sizes(options, BlobPolicy.LARGE_BYTES, options.writeBufferBytes(), 1, options.tableBytes());
    }

    Memtables memtables(Family family) {
        Memtables largest = Memtables.of(family, options.writeBufferBytes(), options.writeBuffersMax());
        return largest.scaled(share(), options.stagger());
    }

    long baseLevelBytes(Family family) {
        return memtables(family).baseLevelBytes() / (family == Family.RECORDS ? shrinkage : 1);
    }

    long tableBytes(Family family) {
        if (family == Family.RECORDS) {
            return recordTableBytes;
        }
        return share() == 1 ? options.tableBytes() : Math.min(options.tableBytes(), writeBufferBytes / 2);
    }

    /** The limit of the write-ahead log. Beyond it RocksDB flushes the families that need its oldest file. */
    long logBytesMax() {
        return (long) ((options.writeBuffersMax() + 1) * writeBufferBytes * options.stagger());
    }

    MutableColumnFamilyOptions of(Family family) {
        Memtables memtables = memtables(family);
        return MutableColumnFamilyOptions.builder()
                .setMinBlobSize(blobBytesMin)
                .setWriteBufferSize(memtables.bytes())
                .setMaxWriteBufferNumber(memtables.most())
                .setMaxBytesForLevelBase(baseLevelBytes(family))
                .setTargetFileSizeBase(tableBytes(family))
                .build();
    }

    private double share() {
        return (double) writeBufferBytes / options.writeBufferBytes();
    }
}
