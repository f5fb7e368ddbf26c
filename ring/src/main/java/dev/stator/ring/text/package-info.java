/** Reads and writes the text forms that the node and the command share: times, durations, counts and names. */
@NullMarked
package dev.stator.ring.text;

import org.jspecify.annotations.NullMarked;
