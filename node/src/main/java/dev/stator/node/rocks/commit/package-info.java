/** Group commit: writes reach the write-ahead log in groups, and one fsync serves many of them. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.rocks.commit;
