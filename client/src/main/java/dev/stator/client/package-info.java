/**
 * The Java client of a store. It keeps connections to all nodes, sends each key to one of its owners, and retries
 * failed requests within a budget. Start at {@link dev.stator.client.StatorClient}.
 *
 * <p>Knows the HTTP API and the ring, and nothing about the inside of a node: contexts are opaque here.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.client;
