/** Tells from which version and commit the program was built. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.build;
