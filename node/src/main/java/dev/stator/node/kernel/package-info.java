/**
 * Joins the protocol packages to one node, with one event loop per shard. Read {@link dev.stator.node.kernel.Kernel}
 * first. This package knows no Netty, no RocksDB and no threads, so the same code runs in production and in the
 * simulator.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.kernel;
