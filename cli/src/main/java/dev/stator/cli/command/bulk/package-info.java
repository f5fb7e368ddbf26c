/** The subcommands that copy many keys: import, export, backup and restore. */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.command.bulk;
