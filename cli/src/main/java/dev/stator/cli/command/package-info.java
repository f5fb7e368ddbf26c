/** What subcommands share: the terminal, the options that name a store, and errors of usage. */
@org.jspecify.annotations.NullMarked
package dev.stator.cli.command;
