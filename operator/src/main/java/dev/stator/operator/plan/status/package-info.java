/** Puts observations and decisions into words: the status, the conditions and the events of a store. */
@NullMarked
package dev.stator.operator.plan.status;

import org.jspecify.annotations.NullMarked;
