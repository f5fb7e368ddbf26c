package dev.stator.node.rocks;

import java.util.Arrays;
import java.util.stream.Stream;

/** One table of the records, with its first and last key. RocksDB numbers its files in the order of their creation. */
@SuppressWarnings("ArrayRecordComponent") // tables are told apart by their numbers
record TableFile(long number, int level, long bytes, byte[] first, byte[] last) {
    /** RocksDB has seven levels by default, and keeps most of the data in the last one. */
    static final int LAST_LEVEL = 6;

    static long bytesOf(Stream<TableFile> tables) {
        return tables.mapToLong(TableFile::bytes).sum();
    }

    boolean overlaps(byte[] from, byte[] to) {
        return Arrays.compareUnsigned(first, to) <= 0 && Arrays.compareUnsigned(from, last) <= 0;
    }
}
