/**
 * Reads and writes the files of one backup (docs/reference/BACKUP-RULES.md, "Format"). Knows nothing of stores and of
 * other backups.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.backup.format;
