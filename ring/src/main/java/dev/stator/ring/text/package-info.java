/** Reads and writes the text forms that the node and the command share: times, durations, counts and names. */
@org.jspecify.annotations.NullMarked
package dev.stator.ring.text;
