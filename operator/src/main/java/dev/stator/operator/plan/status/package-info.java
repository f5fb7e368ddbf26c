/** Puts observations and decisions into words: the status, the conditions and the events of a store. */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.plan.status;
