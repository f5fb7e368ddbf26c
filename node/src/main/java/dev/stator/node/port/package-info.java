/**
 * The interfaces through which the protocol packages use time, timers, the network, storage, random numbers, telemetry
 * and shared memory limits. A real node implements them with Netty and RocksDB, the simulator with one queue of events.
 *
 * <p>Each shard has its own {@link dev.stator.node.port.Ports}, which share only the memory limits. All calls and
 * completions of a shard run on its loop.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.port;
