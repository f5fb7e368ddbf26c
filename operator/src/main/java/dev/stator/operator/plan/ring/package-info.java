/** Decides which ring comes next, whether a person has to approve it, and how many nodes it needs. */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.plan.ring;
