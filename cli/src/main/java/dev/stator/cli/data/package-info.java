/**
 * Moves many keys at once: writes those of a file to a store ({@link dev.stator.cli.data.Import}), and copies or
 * deletes what a store lists. Knows nothing of options and local clusters.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.data;
