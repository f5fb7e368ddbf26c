/**
 * Mutants are deliberate mistakes in the code of the node, one at a time. They show that the simulator notices each of
 * them (docs/internals/TESTING.md).
 *
 * <p>A {@link dev.stator.testkit.mutant.Mutant} changes the text of {@code src/main/java}; {@link
 * dev.stator.node.sim.mutant.Mutants} lists them all. {@link dev.stator.testkit.mutant.MutantCompiler} compiles the
 * changed files in memory, {@link dev.stator.testkit.mutant.MutantLoader} loads the node and the simulator again with
 * them, and {@link dev.stator.node.sim.mutant.Hunt} runs seeds until one finds a violation.
 *
 * <p>Only mistakes that no unit test notices are kept here. They run with {@code ./mvnw verify -Plong}.
 *
 * <p><b>To add one</b>, add it to a table; then {@code -Plong -Dmutants.only=NAME} prints the seed to
 * write beside it. If no seed finds it, the simulator lacks a kind of request, a fault or a checker.
 */
@NullMarked
package dev.stator.node.sim.mutant;

import org.jspecify.annotations.NullMarked;
