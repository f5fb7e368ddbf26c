/**
 * Writes text for a terminal: keys and other text of users, progress, warnings and commands to paste. Knows nothing
 * of files and stores.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.text;
