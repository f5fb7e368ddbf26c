/** Architecture rules and tools for the tests of all modules. */
@NullMarked
package dev.stator.testkit;

import org.jspecify.annotations.NullMarked;
