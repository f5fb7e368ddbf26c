/**
 * The disk of one node: its {@link dev.stator.node.rocks.DataDirectory data directory}, and in it one RocksDB ({@link
 * dev.stator.node.rocks.RocksEngine}) that is the {@link dev.stator.node.port.Storage} of every shard.
 *
 * <p>Only this package uses RocksDB. It knows nothing about replication or requests: it writes records in groups and
 * reports when they are on disk.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.rocks;
