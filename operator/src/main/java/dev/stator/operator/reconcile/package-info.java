/**
 * One {@link dev.stator.operator.reconcile.ReconcilePass} over a store at a time: it reads everything, asks {@code
 * plan}, applies objects, takes at most one disruptive step and writes the status. A pass may run twice, or die between
 * any two lines. It never waits, but returns when it should run again.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.reconcile;
