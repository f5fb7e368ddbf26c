/** Names the branches of all modules for older releases, so that they can be found. It has no effect at run time. */
@org.jspecify.annotations.NullMarked
package dev.stator.ring.release;
