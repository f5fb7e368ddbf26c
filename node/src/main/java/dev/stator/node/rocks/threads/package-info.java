/** The threads of the engine, and the way of their results to a loop. It knows nothing about RocksDB. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.rocks.threads;
