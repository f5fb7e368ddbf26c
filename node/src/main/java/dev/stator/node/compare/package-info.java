/**
 * Compares two Merkle trees of a partition, at a cost that follows their difference (PROTOCOL §5). Anti-entropy and
 * links call it. It knows neither which node or store the other side is, nor how keys get there.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.compare;
