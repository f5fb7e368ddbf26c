/**
 * The disk of one node: one RocksDB ({@link dev.stator.node.rocks.RocksEngine}) that is the {@link
 * dev.stator.node.port.Storage} of every shard.
 *
 * <p>Only this package and those in it use RocksDB. They know nothing about replication or requests: they write records
 * in groups and report when they are on disk.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.rocks;
