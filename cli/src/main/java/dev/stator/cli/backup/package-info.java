/**
 * Copies a store to a directory or an S3 bucket ({@link dev.stator.cli.backup.Backup}), and back ({@link
 * dev.stator.cli.backup.Restore}). docs/BACKUP.md has the format. Knows nothing of options and local clusters.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.backup;
