/**
 * Implements the ports for a real process: its clocks, random numbers, loops, budgets and the use of its disk.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.system;
