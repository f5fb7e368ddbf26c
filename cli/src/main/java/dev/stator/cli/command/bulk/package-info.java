/** The subcommands that copy many keys: import, export, backup and restore. */
@NullMarked
package dev.stator.cli.command.bulk;

import org.jspecify.annotations.NullMarked;
