/**
 * Parses files with keys and values: exports, JSON of other databases, and tables ({@link
 * dev.stator.cli.formats.ImportFile}). Knows nothing of stores.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.formats;
