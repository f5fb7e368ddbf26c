/** Tests of the parts of moves that need no whole node. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.transfer;
