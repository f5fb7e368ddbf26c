/** Architecture rules and tools for the tests of all modules. */
@org.jspecify.annotations.NullMarked
package dev.stator.testkit;
