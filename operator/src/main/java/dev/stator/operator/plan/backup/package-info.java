/** Reads the Jobs that back up or restore a store, decides their next step, and reports their state. */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.plan.backup;
