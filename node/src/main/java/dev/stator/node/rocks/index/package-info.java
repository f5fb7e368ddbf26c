/** The indexes of the records, their build, and the scans that use them. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.rocks.index;
