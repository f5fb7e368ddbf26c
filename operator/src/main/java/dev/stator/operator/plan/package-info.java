/**
 * The decisions of the operator. {@link dev.stator.operator.plan.StorePlan} joins those about the ring with those of
 * this package: which pods stop or are replaced, and which volumes are adopted or grow. No decision here or in a
 * package below knows the Kubernetes API, sockets or clocks: the caller passes the time.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.plan;
