/** Assembles a node from its configuration, protocols and adapters, and starts and stops it. */
@NullMarked
package dev.stator.node;

import org.jspecify.annotations.NullMarked;
