/** Puts load on a store and reports throughput, latency and CPU time. */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.bench;
