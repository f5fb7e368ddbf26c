/** Frees the disk space of deleted, overwritten and dropped records, by compactions that RocksDB would not begin. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.rocks.space;
