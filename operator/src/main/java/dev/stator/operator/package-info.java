/** The operator: {@link dev.stator.operator.OperatorMain} reads the configuration and connects the other packages. */
@org.jspecify.annotations.NullMarked
package dev.stator.operator;
