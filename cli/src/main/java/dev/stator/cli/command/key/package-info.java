/** The subcommands that read, write, list and locate keys in any store. */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.command.key;
