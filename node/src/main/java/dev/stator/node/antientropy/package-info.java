/**
 * Makes the owners of a partition equal without reads (PROTOCOL §5): each compares its Merkle tree with the other
 * owners' in turn, and merges differences both ways. Of users' requests this package knows only how long they take.
 */
@NullMarked
package dev.stator.node.antientropy;

import org.jspecify.annotations.NullMarked;
