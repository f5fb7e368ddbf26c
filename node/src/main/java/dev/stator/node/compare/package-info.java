/**
 * Finds the arcs of the ring in which two copies differ, at a cost that follows the difference (PROTOCOL §5). Owners of
 * one store and linked stores both use it. It knows neither who the other side is nor how keys get there.
 */
@NullMarked
package dev.stator.node.compare;

import org.jspecify.annotations.NullMarked;
