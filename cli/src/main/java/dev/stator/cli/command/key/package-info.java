/** The subcommands that read, write, list and locate keys in any store. */
@NullMarked
package dev.stator.cli.command.key;

import org.jspecify.annotations.NullMarked;
