/**
 * Replicates writes asynchronously to and from the stores of other regions (PROTOCOL §6). Each shard runs one {@code
 * Links}. This package knows nothing of the other stores' nodes or rings, nor of addresses and certificates.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.link;
