/**
 * Deliberate mistakes in the source code of a module, which show that its checkers can fail. This package compiles and
 * loads them, and knows nothing of the tests that must find them.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.testkit.mutant;
