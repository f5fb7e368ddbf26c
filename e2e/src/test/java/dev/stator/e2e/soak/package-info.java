/**
 * The soak test, which {@code e2e/soak} runs. {@link dev.stator.e2e.soak.SoakRun} has its steps. {@link
 * dev.stator.e2e.soak.History} and {@link dev.stator.e2e.soak.SharedHistory} decide what a key must hold. The test
 * knows the stores only as a user does, and shares no code with the nodes. {@code docs/internals/TESTING.md} says how
 * to run it.
 */
@NullMarked
package dev.stator.e2e.soak;

import org.jspecify.annotations.NullMarked;
