/**
 * What a node sees of its cluster at one moment, as immutable values: the ring, and which members seem to be alive.
 * Liveness steers routing. It never changes the owners of a key.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.view;
