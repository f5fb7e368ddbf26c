/** Assembles a node from its configuration, protocols and adapters, and starts and stops it. */
@org.jspecify.annotations.NullMarked
package dev.stator.node;
