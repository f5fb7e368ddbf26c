/**
 * Opens and creates the local files of users, with their modes, compressions and encodings. Knows nothing of what
 * they contain.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.files;
