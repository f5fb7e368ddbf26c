/**
 * The input and output of decisions: what a pass has observed of a store, and the holds, conditions and events that
 * explain it. An unknown fact, such as the report of a silent node, is absent, and absent never means done.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.plan.model;
