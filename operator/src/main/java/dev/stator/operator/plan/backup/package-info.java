/** Reads the Jobs that back up or restore a store, decides their next step, and reports their state. */
@NullMarked
package dev.stator.operator.plan.backup;

import org.jspecify.annotations.NullMarked;
